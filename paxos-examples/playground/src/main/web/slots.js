// Draws the log: slots as columns, and the votes of each ballot as a row.
"use strict";

const Slots = {
  maxColumns: 12,

  /** Draws the table, marks the cells that differ from the view before, and scrolls to them. */
  draw(area, view, before, isValuesOnly, violation) {
    update(area, [Slots.table(view, before, isValuesOnly, Slots.conflict(violation))]);
    area.classList.remove("tight");
    area.classList.toggle("tight", area.scrollWidth > area.clientWidth);
    const changed = [...area.querySelectorAll(".changed")];
    const right = Math.max(...changed.map((cell) => cell.offsetLeft + cell.offsetWidth));
    area.scrollLeft = changed.length > 0 ? right - area.clientWidth + 1 : area.scrollWidth;
  },

  votes(view) {
    return view.nodes.flatMap((node) => node.entries.map((entry) => ({ ...entry, node: node.id })));
  },

  appliers(view, slot) {
    return view.nodes.filter((node) => node.role !== "down" && node.chosenThrough >= slot).map((node) => node.id);
  },

  /** Returns the "slot" in which a violation of agreement was found, and the "lines" that say who applied what. */
  conflict(violation) {
    const found = /in slot (\d+), node (\d+) has applied (\[.*\]) and node (\d+) applies (\[.*\])/.exec(violation || "");
    return found && { slot: Number(found[1]), lines: [2, 4].map((i) => `${found[i]}: ${valueName(found[i + 1])}`) };
  },

  table(view, before, isValuesOnly, conflict) {
    const votes = Slots.votes(view).filter((vote) => !isValuesOnly || vote.decree !== "[noop]");
    const slots = [...new Set(votes.map((vote) => vote.slot))].sort((a, b) => a - b).slice(-Slots.maxColumns);
    const ballots = [...new Set(votes.filter((vote) => slots.includes(vote.slot)).map((vote) => vote.ballot))]
      .filter(Boolean).sort(Ballots.compare).reverse();
    if (slots.length === 0) {
      return make("p", { class: "quiet" }, "No node has voted for a value yet.");
    }
    const earlier = Slots.votes(before);
    const cell = (isChanged, ...content) => make("td", { class: isChanged && before.nodes.length > 0 ? "changed" : null }, ...content);
    const row = (name, cellOf) => make("tr", {}, make("th", { scope: "row" }, name), ...slots.map(cellOf));
    const head = make("tr", {}, make("td", {}),
        ...slots.map((slot, index) => make("th", { scope: "col" }, isValuesOnly ? "value " + (index + 1) : "slot " + slot)));
    const rows = ballots.map((ballot) => row(make("span", { class: "badge" }, "ballot " + ballot), (slot) => {
      const [now, then] = [votes, earlier].map((among) => among.filter((vote) => vote.slot === slot && vote.ballot === ballot));
      return cell(JSON.stringify(now) !== JSON.stringify(then) && now.length > 0, ...Slots.tally(now, view));
    }));
    const applied = row(make("span", { class: "quiet" }, "applied by"), (slot) => {
      if (slot === conflict?.slot) {
        return cell(true, ...conflict.lines.map((line) => make("span", { class: "applied conflict" }, ...Values.paint(line))));
      }
      const by = Slots.appliers(view, slot);
      return cell(by.some((id) => !Slots.appliers(before, slot).includes(id)),
          make("span", { class: by.length ? "applied" : "quiet" }, by.join(" ") || "–"));
    });
    return make("table", {}, make("thead", {}, head), make("tbody", {}, ...rows, applied));
  },

  /** Draws the votes of one ballot in one slot. They are counted by the members of the ballot's epoch. */
  tally(votes, view) {
    if (votes.length === 0) {
      return [];
    }
    const { ballot, decree } = votes[votes.length - 1];
    const dots = [...new Map(votes.map((vote) => [vote.node, vote])).values()].map((vote) => make("i", {
      class: "dot " + Values.colour(valueName(decree)) + (vote.isDurable ? "" : " volatile"),
      role: "img",
      title: `node ${vote.node}, ${vote.isDurable ? "on disk" : "only in memory"}`,
    }, String(vote.node)));
    const quorum = view.quorums.find((it) => it.epoch === Ballots.parts(ballot)[0]);
    const isChosen = quorum.votes.filter((id) => votes.some((vote) => vote.node === id && vote.isDurable)).length >= quorum.size;
    return [
      make("span", { class: "decree" + (decree === "[noop]" ? " quiet" : ""), title: decree.slice(1, -1) }, ...Values.paint(valueName(decree)),
          isChosen ? make("b", { class: "chosen" }, "✓", make("span", { class: "wide" }, " chosen")) : null),
      make("span", { class: "dots" }, ...dots),
    ];
  },
};
