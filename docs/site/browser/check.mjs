// Opens the built site in Chromium, served below a prefix as on GitHub Pages, and prints its faults.
//
//   node docs/site/browser/check.mjs [PATTERN]
//
// PATTERN is a regular expression that selects pages, such as ^use/. Without it, every page of the
// manual is opened, and ten pages of the Javadoc.
// Exits with 1 if there is a fault. docs/contribute/site.md lists the checks.
import { execSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { marked } from "marked";
import { chromium } from "playwright-core";
import { serve } from "./server.mjs";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const SITE = `${ROOT}target/site`;
const JAVADOC = "api/";
const JAVADOC_PAGES = 10;
const PHONE = { width: 390, height: 750 };
const DESKTOP = { width: 1366, height: 768 };

const faults = [];
let subject;

function fault(text) {
  faults.push(text);
  console.log(`FAULT ${subject}: ${text}`);
}

async function check(name, action) {
  subject = name;
  await action().catch((error) => fault(error.message));
}

/** Returns a tab that reports its errors, and that blocks and reports what leaves the site. */
async function openTab(browser) {
  const tab = await browser.newPage({ viewport: DESKTOP });
  tab.setDefaultTimeout(120_000);
  await tab.route(
    (url) => !url.href.startsWith(server.address),
    (route) => {
      fault(`requests ${route.request().url()}, which is outside of the site`);
      return route.abort();
    },
  );
  tab.on("response", (it) => it.status() >= 400 && fault(`requests ${it.url()}, which is missing`));
  tab.on("pageerror", (error) => fault(`a script throws ${error.message}`));
  return tab;
}

async function checkPage(tab, name) {
  await tab.goto(server.address + name);
  if (name.endsWith("overview-summary.html")) await tab.waitForURL(/index\.html$/);
  await checkDiagrams(tab);
  // Each page starts at the size at which the last one ended, which saves a layout.
  for (const size of tab.viewportSize().width === PHONE.width ? [PHONE, DESKTOP] : [DESKTOP, PHONE]) {
    await tab.setViewportSize(size);
    const width = await tab.evaluate(widthOfPage);
    if (width > size.width) fault(`is ${width} px wide on a screen of ${size.width} px`);
  }
  await compareWithGitHub(tab);
}

/** Runs in the browser. The Javadoc of JDK 17 scrolls in an element of its own. */
function widthOfPage() {
  return Math.max(...[...document.querySelectorAll("html, .flex-content")].map((it) => it.scrollWidth));
}

async function checkDiagrams(tab) {
  await tab.waitForFunction(() => !document.querySelector(".diagram:not([data-state])"));
  for (const text of await tab.locator(".diagram[data-state=failed]").allTextContents()) {
    fault(`Mermaid cannot draw a diagram: ${text.split("\n\n")[0]}`);
  }
}

/** Compares the page with what a parser of GitHub's Markdown makes of its source. */
async function compareWithGitHub(tab) {
  const edit = await tab.evaluate(() => document.querySelector("a[rel=edit]")?.href);
  if (!edit) return;
  const source = readFileSync(ROOT + edit.split("/edit/main/")[1], "utf8");
  const [github, site] = await tab.evaluate(outlines, marked.parse(source));
  const first = [...github, undefined].findIndex((line, index) => line !== site[index]);
  if (first >= 0) fault(`reads differently\n  on GitHub: ${github[first]}\n  on the site: ${site[first]}`);
}

/** Runs in the browser. Returns a line for each block of the two documents, with its place and text. */
function outlines(githubHtml) {
  const BLOCKS = "h1, h2, h3, h4, h5, h6, li, th, td, pre, blockquote";
  const github = new DOMParser().parseFromString(githubHtml, "text/html").body;
  const site = document.querySelector("article").cloneNode(true);
  github.querySelectorAll("pre:has(.language-mermaid)").forEach((it) => it.replaceWith("(diagram)"));
  site.querySelectorAll(".diagram").forEach((it) => it.replaceWith("(diagram)"));
  site.querySelectorAll(".headerlink, .buttons, .md-content__button").forEach((it) => it.remove());

  function outline(element, place) {
    return [...element.children].flatMap((child) => {
      const isBlock = child.matches(BLOCKS) || (child.matches("p") && !place && child.textContent.trim());
      if (!isBlock) return outline(child, place);
      const here = `${place}${child.localName} `;
      return [...outline(child, here), here + child.textContent.replace(/\s+/g, " ").trim()];
    });
  }
  return [outline(github, ""), outline(site, "")];
}

async function checkSearch(tab) {
  await tab.goto(`${server.address}index.html`);
  await tab.locator(".md-search__input").pressSequentially("restore backup");
  await tab.locator('.md-search-result__link[href*="operate/backup.html"]').first().click();
  await tab.waitForURL(/operate\/backup\.html/);
}

async function checkJavadoc(tab) {
  await tab.goto(`${server.address}use/replica.html`);
  await tab.locator("a.api", { hasText: /^TableMachine$/ }).first().click();
  await tab.waitForURL(/\/TableMachine\.html$/);
  await tab.locator("#search-input:enabled").click();
  await tab.locator("#search-input").pressSequentially("Replica.start");
  await tab.locator(".ui-autocomplete .result-item").first().click();
  await tab.waitForURL(/\/Replica\.html#start/);
}

async function checkPlayground(tab) {
  await tab.goto(`${server.address}index.html`);
  await tab.locator(".buttons").getByText("Playground").click();
  await tab.waitForURL(/playground\/index\.html/);
  const before = await tab.locator("#count", { hasText: /\d/ }).textContent();
  await tab.locator("#next").click();
  await tab.waitForFunction((text) => document.getElementById("count").textContent !== text, before);
}

async function checkDarkDiagram(tab) {
  await tab.goto(`${server.address}internals/architecture.html`);
  const light = await tab.locator(".diagram svg").first().getAttribute("id");
  await tab.emulateMedia({ colorScheme: "dark" });
  await tab.locator(`#${light}`).waitFor({ state: "detached" });
  await checkDiagrams(tab);
}

const pattern = new RegExp(process.argv[2] ?? "");
const matching = readdirSync(SITE, { recursive: true })
  .filter((name) => name.endsWith(".html") && pattern.test(name))
  .sort();
// One program writes all pages of the Javadoc, so a few that are spread evenly stand for the others.
const javadoc = process.argv[2] ? [] : matching.filter((name) => name.startsWith(JAVADOC));
const stride = Math.ceil(javadoc.length / JAVADOC_PAGES);
const pages = matching.filter((name) => !javadoc.includes(name) || javadoc.indexOf(name) % stride === 0);
if (pages.length === 0) throw new Error(`${SITE} has no page that matches ${pattern}`);

const prefix = new URL(readFileSync(`${SITE}/index.html`, "utf8").match(/rel="canonical" href="(.*?)"/)[1]);
const server = await serve(SITE, prefix.pathname.replace(/index\.html$/, ""));
const browser = await chromium.launch({
  executablePath: execSync("command -v chromium", { encoding: "utf8" }).trim(),
  args: ["--disable-gpu"],
});
try {
  const tab = await openTab(browser);
  for (const [index, name] of pages.entries()) {
    if (index % 20 === 0) console.log(`page ${index + 1} of ${pages.length}: ${name}`);
    if (!browser.isConnected()) throw new Error("Chromium has ended");
    await check(name, () => checkPage(tab, name));
  }
  await tab.setViewportSize(DESKTOP);
  await check("the search", () => checkSearch(tab));
  await check("the Javadoc", () => checkJavadoc(tab));
  await check("the playground", () => checkPlayground(tab));
  await check("the dark colours", () => checkDarkDiagram(tab));
} finally {
  await browser.close();
  server.close();
}
console.log(`opened ${pages.length} pages, and found ${faults.length} faults`);
process.exitCode = faults.length === 0 ? 0 : 1;
