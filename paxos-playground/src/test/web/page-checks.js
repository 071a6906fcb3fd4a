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

const checks = {
  oneButtonLeadsThroughAllLessonsAndNothingOverlaps() {
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    visit("#lesson=1");
    for (let i = 0; i < 500 && at("next").getAttribute("aria-disabled") !== "true"; i++) {
      press("#next");
      document.getAnimations().forEach((animation) => animation.finish());
      const boxes = all(".node, .message:not([hidden])").map((element) => element.getBoundingClientRect());
      expect(boxes.every((a) => boxes.every((b) => a === b || !overlap(a, b))), `overlap in ${location.hash}, step ${run.at}`);
    }
    expect(location.hash === "#lesson=" + lessons.length && run.isAtEnd, "stopped in " + location.hash);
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

  keepsTheFocus() {
    visit(CLUSTER + ";propose+1+x=red");
    for (const selector of [".message", "#actions button", ".node", "#deselect", "#flight button + button", "#script button"]) {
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

  givesSuccessiveBallotsDifferentColours() {
    visit("#run=cluster+nodes=1,2,3+leader=3;elect+1");
    expect(Ballots.colour("1.3") !== Ballots.colour("2.1"), "1.3 and 2.1 have one colour");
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
