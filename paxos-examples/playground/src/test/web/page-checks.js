// Operates the page, and replaces it with the list of failed checks. PlaygroundPageIT runs this script.
"use strict";

const CLUSTER = "#run=cluster+nodes=1,2,3+leader=1";
const all = (selector) => [...document.querySelectorAll(selector)];
let clipboard = "";
navigator.clipboard.writeText = (text) => new Promise(() => { clipboard = text; }); // stays pending: the page is gone by then

function visit(hash) {
  history.replaceState(null, "", hash);
  window.dispatchEvent(new Event("hashchange"));
}

function press(selector) {
  all(selector)[0].focus();
  all(selector)[0].click();
}

function type(line) {
  at("line").value = line;
  press("#write button");
}

function expect(isTrue, problem) {
  if (!isTrue) {
    throw new Error(problem);
  }
}

function expectText(id, text) {
  expect(at(id).textContent.includes(text), `#${id} lacks "${text}": ${at(id).textContent}`);
}

function visitLessons(check) {
  visit("#lesson=1");
  check();
  for (let i = 0; i < 500 && at("next").getAttribute("aria-disabled") !== "true"; i++) {
    press("#next");
    document.getAnimations().forEach((animation) => animation.finish());
    check();
  }
  expect(location.hash === "#lesson=" + lessons.length && run.isAtEnd, "stopped in " + location.hash);
}

/** Returns the problems of the shown step: what overlaps, and what it is about but cannot be seen. */
function layoutProblems() {
  const box = (element) => element.getBoundingClientRect();
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const controls = all(".controls")[0];
  const screen = { top: 0, left: 0, right: innerWidth, bottom: getComputedStyle(controls).position === "fixed" ? box(controls).top : innerHeight };
  const isIn = (a, b) => a.width > 0 && a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;
  const columns = { ...screen, left: all("tbody th").map(box)[0]?.right, right: box(at("slots")).right };
  const boxes = all(".client, .node, .message:not([hidden])").map(box);
  const highlight = run.steps[run.at - 1].highlight;
  return [
    ...all("#note, #violation:not(:empty), .client, .node, .message.about, #slots").filter((it) => !isIn(box(it), screen)),
    ...all("td.changed").filter((it) => !isIn(box(it), columns)),
  ].map((it) => `not on the screen: ${it.id || it.className}`).concat(
    boxes.some((a) => boxes.some((b) => a !== b && overlap(a, b))) ? ["overlap"] : [],
    at("slots").scrollLeft > 0 ? ["the first slot is cut off"] : [],
    highlight && all(".message.about").length === 0 ? [`no message matches "${highlight}"`] : [],
    all(".fact b, .name").some((it) => it.scrollWidth > it.clientWidth + 1) ? ["a card is too narrow"] : []);
}

function pasteText(text) {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text", text);
  at("line").dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
}

const texts = (selector) => all(selector).map((element) => element.textContent).join("; ");

function expectTexts(selector, expected) {
  expect(texts(selector) === expected, `${selector} is "${texts(selector)}", not "${expected}"`);
}

const checks = {
  playsByItselfUntilItIsPaused() {
    expectText("play", "Pause");
    const timers = new Map();
    const { setTimeout, clearTimeout } = window;
    visit("#lesson=1");
    window.setTimeout = (action, millis) => timers.set(millis, action) && millis;
    window.clearTimeout = (millis) => timers.delete(millis);
    const wait = () => [...timers.values()].forEach((action) => action());
    try {
      press("#play");
      wait();
      expectText("count", "step 3 of");
      press("#play");
      wait();
      expectText("count", "step 3 of");
      press("#play");
      press("#back");
      expectText("play", "Play");
      press("#play");
      run.steps.forEach(wait);
      expect(location.hash === "#lesson=1" && run.isAtEnd && !playback.isPlaying, "did not stop at the end of the lesson");
    } finally {
      Object.assign(window, { setTimeout, clearTimeout });
    }
  },

  oneButtonLeadsThroughAllLessonsAndEachStepIsOnTheScreen() {
    const problems = [];
    visitLessons(() => problems.push(...layoutProblems().map((it) => `${location.hash}&step=${run.at}: ${it}`)));
    expect(problems.length === 0, problems.join("\n"));
  },

  firstLessonShowsOneValueAndHighlightsItsMessages() {
    visit("#lesson=1&step=5");
    expectTexts(".message.about", "1→2 Accept x=red; 1→3 Accept x=red");
    expectTexts(".message:not(.about)", "1→3 Prepare 1.1");
    expectTexts(".decree", "x=red");
    visit("#lesson=1&step=8");
    expectTexts(".message", "1→3 Accept x=red arrived");
    visit("#lesson=1&step=5");
    type("show 1");
    expectText("flight", "Heartbeat");
  },

  cardsSayWhatWasPromisedAcceptedAndApplied() {
    visit("#lesson=2&step=9");
    expectTexts("[data-node='1'] .fact", "promised ballot 1.1; accepted x=red; applied –");
    expectTexts("[data-node='2'] .fact", "promised ballot 1.2; accepted x=blue; applied –");
    visit("#lesson=11&step=7");
    expectTexts("[data-node='2'] .warning", "promise not saved");
  },

  tableSaysWhoAppliedWhatWhenNodesDisagree() {
    visit("#lesson=12&step=10");
    expectTexts(".conflict", "1: x=red; 3: noop");
    press("#back");
    expectTexts(".conflict", "");
  },

  lessonsKeepHeartbeatsOffTheStageUntilTheVisitorTakesOver() {
    visit("#lesson=11&step=15");
    expect(!texts(".message").includes("Heartbeat"), "a heartbeat is drawn");
    expectText("stage", "more in the list");
    expectText("flight", "Heartbeat");
    type("show 1");
    expectText("stage", "Heartbeat");
  },

  clientHearsFromItsNodeOnly() {
    visit(CLUSTER + ";propose+2+x=red;deliver+1;deliver+3;deliver+1;propose+3+x=blue+within+1");
    expectTexts(".client .fact", "x=red waiting for node 2; x=blue waiting for node 3");
    type("crash 3");
    type("stabilize ticks=1");
    expectTexts(".client .fact", "x=red done; x=blue unsure");
  },

  countsVotesByTheMembersOfTheirEpoch() {
    visit(CLUSTER + ";change+1+voters=1,2,3+weights=1:3");
    expectTexts(".client .fact", "voters 1,2,3 waiting for node 1");
    type("stabilize ticks=4");
    type("propose 1 x=red");
    expectTexts(".client .fact", "voters 1,2,3 done; x=red done");
    expectTexts(".changed .decree", "x=red✓ chosen");
  },

  changesTheMembersAsOnTheJvm() {
    const text = lessons.find((it) => it.includes("\nchange "));
    expect(paxos.play(text) === text, "the lesson has a different output");
  },

  readsPastedTextLikeCleanText() {
    const odd = "\uFEFF" + lessons[2].replace(/ +/g, "\t").replace(/^/gm, "\t").replace(/\n/g, "\r\n");
    pasteText(odd);
    expect(JSON.stringify(run.steps) === JSON.stringify(Scenario.parse(lessons[2]).steps), "the steps differ");
    pasteText("\uFEFFpropose\t1 a=1\r\nstabilize\r\n");
    expectTexts(".client .fact", "a=1 done");
    pasteText("# a\r\n# b");
    expectText("error", "no directive");
  },

  linksTheLibrary() {
    const link = all("header a")[0];
    expect(link.offsetWidth > 0 && link.textContent === "Multi-Paxos for the JVM", "the library is not named");
  },

  returnsToTheLesson() {
    visit("#lesson=1&step=3");
    type("crash 2");
    type("crash 3");
    press("#resume");
    expectText("count", "step 3 of");
    expect(!run.isAtEnd, "the rest of the lesson is missing");
  },

  explainsGarbledLinks() {
    for (const hash of ["#lesson=0", "#lesson=x", "#run="]) {
      visit(hash);
      expectText("problem", "no lesson");
    }
    for (const line of ["%E0%A", "deliv", "crash+1+unsynced=-1", "stabilize+ticks=1001", "tick+all+1001"]) {
      visit(CLUSTER + ";" + line);
      expectText("problem", "Step 2 cannot run");
    }
  },

  linkHoldsTheWholeRunAndThePosition() {
    visit(CLUSTER);
    type("propose 1 a&b;c+d%");
    press("#back");
    press("#copy-link");
    visit("#lesson=1");
    visit(clipboard);
    expectText("count", "step 1 of 2");
    expectText("script", "a&b;c+d%");
  },

  failedStepDoesNotChangeTheCluster() {
    visit(CLUSTER + ";cut+3+1,2");
    type("elect 3");
    expect(at("error").textContent, "the election did not fail");
    type("show all");
    press("#copy-text");
    expect(paxos.play(clipboard) === clipboard, "the copied scenario has a different output");
  },

  showsAllActionsOfASelectedNode() {
    visit("#lesson=5&step=2");
    press("[data-node='2']");
    const last = at("deselect").getBoundingClientRect();
    expect(document.elementFromPoint(last.left + 5, last.bottom - 5) === at("deselect"), "the last action cannot be seen");
  },

  keepsTheFocus() {
    visit(CLUSTER + ";propose+1+x=red");
    for (const selector of ["button.message", "#actions button", ".node", "#deselect", "#flight button + button", "#script button"]) {
      press(selector);
      expect(document.activeElement.matches("button"), "no focus after " + selector);
    }
  },

  marksAValueAsChosenWhenAQuorumHasSyncedIt() {
    visit(CLUSTER + ";nosync+2;propose+1+x=red;deliver+2");
    expect(all(".chosen").length === 1, "only the no-op is chosen");
    type("sync 2");
    expect(all(".chosen").length === 2, "x=red is not marked");
  },

  showsTheVoteThatAPromiseReports() {
    visit(CLUSTER + ";propose+1+x=red;deliver+2;crash+1;campaign+3;deliver+2");
    expectText("stage", "Promise, voted x=red");
  },

  drawsAValueInTheColourThatItNamesOrInNone() {
    const hue = (element) => {
      const [red, green, blue] = getComputedStyle(element).color.match(/\d+/g).map(Number);
      return Math.max(red, green, blue) - Math.min(red, green, blue) < 30 ? "none" : red > blue ? "red" : "blue";
    };
    const split = CLUSTER.replace("3", "3,4") + "+broken=majority;cut+1,2+3,4;propose+1+x=blue;propose+1+x=yellow";
    for (const hash of ["#lesson=2&step=9", split, split + ";stabilize;elect+3"]) {
      visit(hash);
      for (const element of all(".screen *")) {
        const own = element.matches(".dot") ? element.closest("td").textContent
          : [...element.childNodes].filter((it) => it.nodeType === Node.TEXT_NODE).map((it) => it.data).join("");
        const name = /x=(red|blue|yellow)/.exec(own)?.[1].replace("yellow", "none");
        expect(!name || hue(element) === name, `"${own}" is ${hue(element)} in ${hash}`);
      }
    }
    expectTexts("#stage text", "✕; ✕; ✕; ✕");
  },

  runsFreelyUntilItIsPaused() {
    const pass = (seconds) => Free.pass(1000 * seconds);
    visit("#free");
    expectText("free-status", "No node leads");
    const ticks = Math.min(...all(".timer b").map((it) => parseInt(it.textContent, 10)));
    at("speed").value = 2;
    pass(ticks / 16);
    expectTexts(".packet:first-child", "Pre-vote?");
    pass(10);
    const first = Free.leader().id;
    const card = all("#free-run .node")[first % 5];
    press(`#free-run [data-node='${first}']`);
    press(`#free-actions [title='crash ${first}']`);
    press("#free-deselect");
    press("#free-actions button");
    card.focus();
    pass(12);
    expect(Free.leader().id !== first && document.activeElement === card, "no new leader, or the focus is lost");
    expectText("free-stage", "x=red done");
    card.dispatchEvent(new KeyboardEvent("keydown", { key: "p", bubbles: true }));
    expectText("free-play", "Play");
    visit("#lesson=1");
    expect(at("free-run").offsetHeight === 0 && all(".node").length === 3, "the lesson is not back");
  },
};

const failures = Object.entries(checks).flatMap(([name, check]) => {
  try {
    check();
    return [];
  } catch (e) {
    return [`${name}: ${e.message}`];
  }
});
document.body.textContent = failures.join("\n") || "All checks passed.";
