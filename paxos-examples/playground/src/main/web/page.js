// Connects the controls with the run.
"use strict";

const at = (id) => document.getElementById(id);
let run;
let selected = "";
let lesson = null; // the index of the lesson that the run began as
let leftLessonAt = null; // the step of that lesson at which the visitor took over

const playback = new Playback(at("play"), playNext);

const isInLesson = () => lesson !== null && leftLessonAt === null;
const offersNextLesson = () => isInLesson() && run.isAtEnd && lesson + 1 < lessons.length;
const isValuesOnly = () => isInLesson() && run.isValuesOnly;
const runHash = () => (isInLesson() ? "#lesson=" + (lesson + 1) : Scenario.toHash(run.steps));

function openRun(scenario, position = 1, lessonIndex = null) {
  run = new Run(scenario);
  lesson = lessonIndex;
  leftLessonAt = null;
  goTo(position);
  history.replaceState(null, "", runHash());
}

function openLesson(index, position) {
  openRun(Scenario.parse(lessons[index]), position, index);
}

/** Opens the run or the lesson that the address names. */
function openLink() {
  const hash = location.hash;
  const parameters = new URLSearchParams(hash.slice(1));
  const position = parseInt(parameters.get("step"), 10) || undefined;
  const index = Number(parameters.get("lesson")) - 1;
  const linked = Scenario.fromHash(hash);
  Free.setOpen(hash === "#free");
  if (Free.isOpen) {
    playback.pause();
    at("mode").href = run ? runHash() + "&step=" + run.at : "#lesson=1";
  } else if (linked) {
    openRun(linked, position || linked.steps.length);
  } else if (lessons[index]) {
    openLesson(index, position);
  } else {
    openLesson(0);
    at("problem").textContent = hash ? "The link names no lesson and no run. This is the first lesson." : "";
  }
}

/** Performs a directive of the visitor, who leaves the lesson with it. Returns whether it succeeded. */
function perform(line, errorElement = at("action-error")) {
  playback.pause();
  const position = run.at;
  const error = run.perform(line);
  if (!error) {
    leftLessonAt = lesson === null ? null : Math.min(leftLessonAt ?? position, position);
    selected = selected.startsWith("message") ? "" : selected;
    history.replaceState(null, "", runHash());
  }
  show(!error);
  errorElement.textContent = error || "";
  return !error;
}

/** Selects a node or a message, and moves the focus to its actions. A second call deselects it. */
function select(what) {
  playback.pause();
  selected = selected === what ? "" : what;
  show();
  if (selected) {
    at("actions").querySelector("button")?.focus();
    at("actions").scrollIntoView({ block: "nearest" });
  }
}

function goTo(position) {
  playback.pause();
  const isNext = position === run.at + 1;
  const error = run.goTo(Math.max(1, position));
  selected = "";
  show(isNext);
  if (error) {
    at("problem").textContent = `Step ${run.at + 1} cannot run: ${error}`;
  }
}

/** Shows the next step. Returns its text, or null if no step follows it. */
function playNext() {
  if (offersNextLesson()) {
    openLesson(lesson + 1);
  } else {
    goTo(run.isAtEnd ? 1 : run.at + 1);
  }
  return run.isAtEnd || at("problem").textContent ? null : at("narration").textContent;
}

/** Opens a pasted scenario, or performs pasted directives if they begin no cluster. */
function paste(text) {
  const scenario = Scenario.parse(text);
  if (scenario.steps[0]?.line.startsWith("cluster")) {
    const intro = [scenario.title, ...scenario.intro].filter(Boolean);
    openRun({ ...scenario, title: "A pasted scenario", intro });
    at("title").focus();
  } else if (scenario.steps.length === 0) {
    setText("error", "The pasted text has no directive. A scenario begins with “cluster nodes=1,2,3”.");
  } else {
    scenario.steps.every((step) => perform(step.line, at("error")));
  }
}

/** Sets a text only if it differs, because screen readers announce every change of a live region. */
function setText(id, text) {
  if (at(id).textContent !== text) {
    at(id).replaceChildren(...Values.paint(text).filter(Boolean));
  }
}

/** Draws the page. After a step forward, new messages move from their sender to their place. */
function show(isAnimated = false) {
  const view = run.shown;
  const restoreFocus = saveFocus();
  ["problem", "action-error", "error", "copied"].forEach((id) => setText(id, ""));
  showStory();
  const messages = Traffic.of(run, isValuesOnly());
  Slots.draw(at("slots"), view, run.before, isValuesOnly(), run.violation);
  update(at("actions"), actions(view));
  at("actions").setAttribute("aria-label", selected.startsWith("node") ? "Actions of " + selected : "Actions");
  update(at("flight"), flight(messages.filter((message) => message.fate === "flying")));
  update(at("script"), script());
  Stage.draw(at("stage"), {
    view, messages, requests: Client.requests(run), isInLesson: isInLesson(), isValuesOnly: isValuesOnly(), isAnimated, selected,
  }, select);
  at("script").scrollTop = (at("script").querySelector(".current")?.offsetTop || 0) - 60;
  restoreFocus();
  requestAnimationFrame(() => setTimeout(() => run.prepareNext()));
}

/** Returns a function that focuses the button that has replaced the focused one. */
function saveFocus() {
  const area = document.activeElement?.closest("#stage, .actions, #flight, #script");
  if (!area) {
    return () => {};
  }
  const buttons = () => [...area.querySelectorAll("button:enabled:not([hidden])")];
  const index = buttons().indexOf(document.activeElement);
  return () => (buttons()[index] || buttons().pop() || at("next")).focus({ preventScroll: true });
}

function showStory() {
  const current = run.steps[run.at - 1];
  at("lesson").value = isInLesson() ? lesson : "";
  setText("title", run.title);
  at("intro").replaceChildren(...(run.at <= 1 ? run.intro.map((text) => make("p", {}, ...Values.paint(text))) : []));
  setText("note", current ? current.note || describe(current.line, run.shown) : "");
  setText("count", `step ${run.at} of ${run.steps.length}`);
  at("omitted").hidden = !isValuesOnly();
  at("title").classList.toggle("in-menu", isInLesson());
  setText("next", offersNextLesson() ? "Next lesson" : "Next step");
  // A button with the attribute "disabled" would lose the focus.
  at("first").setAttribute("aria-disabled", run.at <= 1);
  at("back").setAttribute("aria-disabled", run.at <= 1);
  at("next").setAttribute("aria-disabled", run.isAtEnd && !offersNextLesson());
  at("resume").hidden = leftLessonAt === null;
  setText("violation", run.violation ? run.violation.replace(/^agreement: /, "Agreement is violated: ") + "." : "");
}

/** Says in words what a step did, for steps without a note. */
function describe(directive, view) {
  if (directive.startsWith("cluster")) {
    return "The cluster has started.";
  }
  const count = (pattern) => view.output.filter((line) => pattern.test(line)).length;
  const facts = [
    [count(/^\d+->\d+ .*[^)]$/), "message sent", "messages sent"],
    [count(/ persist .*[^)]$/), "record written", "records written"],
    [count(/ persist .*\(unsynced\)$/), "record not synced", "records not synced"],
    [count(/ persist .*\((lost|not written)\)$/), "record lost", "records lost"],
    [count(/ chosen   slot/), "value applied", "values applied"],
    [count(/^\d+->\d+ .*\(lost\)$/), "message lost", "messages lost"],
  ];
  const effects = facts.filter(([n]) => n > 0).map(([n, one, many]) => `${n} ${n === 1 ? one : many}`);
  return `“${directive}”: ${effects.join(", ") || "done"}.`;
}

function button(text, line, attributes) {
  return make("button", { title: line, disabled: Boolean(run.violation), onclick: () => perform(line), ...attributes }, text);
}

function actions(view) {
  if (run.violation) {
    return [make("p", { class: "quiet" }, "Two nodes disagree, so the run ends here. Go back to try another schedule.")];
  }
  const [kind, number] = selected.split(" ");
  const close = make("button", { id: "deselect", title: "Back to the actions of the cluster (Esc)", onclick: () => select(selected) }, "Close");
  if (kind === "message" && view.messages[number]) {
    return [make("h3", {}, ...Values.paint(Stage.label(view.messages[number]))), ...messageActions(view.messages[number]), close];
  }
  const node = view.nodes.find((it) => kind === "node" && it.id === Number(number));
  if (node) {
    return [make("h3", {}, "Node " + node.id), ...nodeActions(view, node), close];
  }
  return view.nodes.length === 0 ? [] : [
    make("p", { class: "quiet" }, "Choose a node or a message to take over."),
    view.messages.length > 0 ? button("Deliver all messages", "stabilize") : null,
    button("Let time pass", "tick all"),
    view.cuts.length > 0 ? button("Repair all links", "heal") : null,
  ].filter(Boolean);
}

function messageActions(message) {
  if (message.isHeld) {
    return [button("Send it on its way again", "release " + message.selection)];
  }
  return [
    button("Deliver", "deliver " + message.selection, { class: "main" }),
    button("Lose", "drop " + message.selection),
    button("Repeat", "duplicate " + message.selection),
    button("Delay", "hold " + message.selection),
  ];
}

function nodeActions(view, node) {
  if (node.role === "down") {
    return [button("Restart", "restart " + node.id, { class: "main" })];
  }
  return [
    make("button", { class: "main", onclick: () => perform(`propose ${node.id} ${nextCommand()}`) }, "Propose a value"),
    node.role === "leader" ? null : button("Campaign", "campaign " + node.id),
    button(node.isStalled ? "Crash, and forget what is not synced" : "Crash", "crash " + node.id),
    node.isStalled ? button("Sync the disk", "sync " + node.id) : button("Stall the disk", "nosync " + node.id),
    ...linkActions(view, node).map((action) => button(...action)),
  ].filter(Boolean);
}

/** Returns the label and the directive that cut or repair each link of a node. */
function linkActions(view, node) {
  return view.nodes.filter((other) => other.id !== node.id).map((other) => {
    const isCut = view.cuts.includes(node.id + "->" + other.id);
    return [`${isCut ? "Repair" : "Cut"} link to ${other.id}`, `${isCut ? "heal" : "cut"} ${node.id} ${other.id}`];
  });
}

/** Returns a value that no step has proposed yet. */
function nextCommand() {
  const used = run.steps.slice(0, run.at).map((it) => it.line).join(" ");
  for (let i = 0; ; i++) {
    const name = Values.nth(i);
    if (!used.includes(name)) {
      return name;
    }
  }
}

function flight(messages) {
  if (messages.length === 0) {
    return [make("li", { class: "quiet" }, "None.")];
  }
  return messages.map((message) => make("li", {},
    make("button", {
      class: "line", "aria-pressed": String(selected === "message " + message.index), onclick: () => select("message " + message.index),
    }, make("span", { class: "badge" }, `${message.from} → ${message.to}`),
    ` ${message.kind} `, make("span", { class: "quiet" }, ...Values.paint(message.text), message.isHeld ? " (delayed)" : null)),
    message.isHeld ? button("Release", "release " + message.selection) : button("Deliver", "deliver " + message.selection)));
}

function script() {
  return run.steps.map((step, index) => make("li", {
    class: index + 1 === run.at ? "current" : index < run.at ? "" : "later",
  }, make("button", { class: "line", "aria-current": index + 1 === run.at ? "step" : null, onclick: () => goTo(index + 1) }, step.line),
  index + 1 === run.at ? make("div", { class: "output" }, ...run.shown.output.map((line) => make("samp", {}, line))) : null));
}

async function copy(text, what) {
  let isCopied = true;
  try {
    await navigator.clipboard.writeText(text);
  } catch (e) { // pages without a server may not use the clipboard
    const focused = document.activeElement;
    const area = make("textarea", {}, text);
    document.body.append(area);
    area.select();
    isCopied = document.execCommand("copy");
    area.remove();
    focused.focus();
  }
  at("copied").textContent = isCopied ? what + " copied" : "The browser denied access to the clipboard.";
}

at("play").onclick = () => (playback.isPlaying ? playback.pause() : playback.step());
at("first").onclick = () => goTo(1);
at("back").onclick = () => goTo(run.at - 1);
at("next").onclick = () => {
  if (offersNextLesson()) {
    openLesson(lesson + 1);
    at("title").scrollIntoView({ block: "nearest" });
  } else if (!run.isAtEnd) {
    goTo(run.at + 1);
  }
};
at("resume").onclick = () => {
  openLesson(lesson, leftLessonAt);
  at("title").focus();
};
at("free-play").onclick = () => Free.setPlaying(!Free.isPlaying);
at("free-again").onclick = () => Free.begin();
at("speed").oninput = () => Free.showSpeed();
at("lesson").onchange = (event) => openLesson(Number(event.target.value));
at("copy-text").onclick = () => copy(Scenario.format(run.title, run.steps.slice(0, run.at), run.results), "scenario");
at("copy-link").onclick = () => copy(location.href.split("#")[0] + runHash() + "&step=" + run.at, "link");
at("write").onsubmit = (event) => {
  event.preventDefault();
  if (perform(Scenario.normalize(at("line").value), at("error"))) {
    at("line").value = "";
  }
};
at("line").onpaste = (event) => {
  const text = event.clipboardData.getData("text");
  if (/[\r\n]/.test(text.trim())) { // the field would join the lines
    event.preventDefault();
    paste(text);
  }
};
at("begin").onsubmit = (event) => {
  event.preventDefault();
  const ids = Array.from({ length: Number(at("nodes").value) }, (_, i) => i + 1).join(",");
  const rule = at("broken").selectedOptions[0];
  const broken = rule.value;
  openRun({
    title: broken ? "Make two nodes disagree" : "Your own cluster",
    intro: [broken ? `This rule is turned off: ${rule.text}. Hint: ${rule.dataset.hint}` : "All rules hold."],
    steps: [{ line: `cluster nodes=${ids} leader=1` + (broken ? " broken=" + broken : ""), note: "" }],
  });
  at("title").focus();
};
at("broken").onchange = () => {
  at("solve").hidden = at("broken").value === "";
  at("nodes").value = at("broken").value === "majority" ? "4" : "3";
  at("nodes").disabled = at("broken").value === "majority"; // an odd number of nodes has no half
};
at("solve").onclick = () => {
  openLesson(lessons.findIndex((text) => text.includes("broken=" + at("broken").value)));
  at("title").focus();
};
document.addEventListener("keydown", (event) => {
  if (event.target.closest("input:not([type=range]), select, .scroll") || event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  const move = (Free.isOpen ? { p: "free-play", P: "free-play", Escape: "free-deselect" }
    : { ArrowRight: "next", ArrowLeft: "back", Home: "first", p: "play", P: "play", Escape: "deselect" })[event.key];
  if (move && at(move)) {
    event.preventDefault();
    at(move).click();
  }
});

lessons.forEach((text, index) => at("lesson").append(make("option", { value: index }, `${index + 1}. ${Scenario.parse(text).title}`)));
at("lesson").append(make("option", { value: "", disabled: true, hidden: true }, "Your own run"));
window.addEventListener("hashchange", openLink);
window.addEventListener("resize", () => (Free.isOpen ? Free.draw() : Stage.arrange(at("stage"))));
document.addEventListener("visibilitychange", () => document.hidden && playback.pause());
const isFirstVisit = location.hash === "";
openLink();
if (isFirstVisit && !document.hidden && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
  playback.playAfter(at("intro").textContent);
}
