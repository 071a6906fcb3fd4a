// Draws the Mermaid blocks of a page, and draws them again when the colours change.
// Mermaid is large, so only a page with a diagram loads it.
(() => {
  // A wide diagram shrinks to this share of its size, and then scrolls, so that it stays legible.
  const SMALLEST_SCALE = 0.65;

  const sources = new Map([...document.querySelectorAll(".diagram")].map((it) => [it, it.textContent]));
  if (sources.size === 0) return;
  let drawn = 0;

  async function draw() {
    const dark = document.body.dataset.mdColorScheme === "slate";
    mermaid.initialize({
      startOnLoad: false,
      suppressErrorRendering: true,
      theme: dark ? "dark" : "default",
      fontFamily: getComputedStyle(document.body).fontFamily,
      flowchart: { nodeSpacing: 24, rankSpacing: 36, padding: 10 },
      sequence: { actorMargin: 16, width: 90, diagramMarginX: 8, mirrorActors: false },
    });
    for (const [diagram, source] of sources) {
      try {
        diagram.innerHTML = (await mermaid.render(`diagram-${drawn++}`, source)).svg;
        const svg = diagram.querySelector("svg");
        svg.style.minWidth = `${svg.viewBox.baseVal.width * SMALLEST_SCALE}px`;
        diagram.dataset.state = "drawn";
      } catch (error) {
        diagram.textContent = `${error.message}\n\n${source}`;
        diagram.dataset.state = "failed";
      }
    }
  }

  const script = document.createElement("script");
  script.src = new URL("mermaid/mermaid.min.js", document.currentScript.src);
  script.onload = () => {
    let drawing = draw();
    new MutationObserver(() => (drawing = drawing.then(draw)))
      .observe(document.body, { attributeFilter: ["data-md-color-scheme"] });
  };
  document.head.append(script);
})();
