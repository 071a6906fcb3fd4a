// Draws the cluster: nodes, links, messages, and slots with their votes.
"use strict";

/** Creates an element. Attributes that start with "on" are listeners. */
function make(name, attributes, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) {
    if (key.startsWith("on")) {
      element.addEventListener(key.slice(2), value);
    } else if (value === true) {
      element.setAttribute(key, "");
    } else if (value !== false && value !== undefined && value !== null) {
      element.setAttribute(key, value);
    }
  }
  element.append(...children.filter((child) => child !== null && child !== undefined));
  return element;
}

/** Replaces the children that differ, so that the browser need not lay out the others again. */
function update(parent, children) {
  const old = [...parent.children];
  children.forEach((child, index) => {
    if (!old[index]) {
      parent.append(child);
    } else if (!old[index].isEqualNode(child)) {
      old[index].replaceWith(child);
    }
  });
  old.slice(children.length).forEach((child) => child.remove());
}

/** Ballots in the order in which they were first seen determine colours. */
const Ballots = {
  colours: 6,
  seen: [],
  assignColours(views) {
    const promised = new Set(views.flatMap((view) => view.nodes.map((node) => node.promised)));
    Ballots.seen = [...promised].filter((ballot) => !Ballots.isNone(ballot));
  },
  compare(a, b) {
    const [ra, na] = a.split(".").map(Number);
    const [rb, nb] = b.split(".").map(Number);
    return ra - rb || na - nb;
  },
  isNone(ballot) {
    return !ballot || Ballots.compare(ballot, "0.0") <= 0;
  },
  /** Returns the CSS class of a ballot's colour, which is the same for the whole run. */
  colour(ballot) {
    const index = Ballots.seen.indexOf(ballot);
    return index < 0 ? "no-ballot" : "ballot-" + (index % Ballots.colours);
  },
};

const Stage = {
  maxMessages: 20,

  /** Returns the place of each node in percent of the stage. */
  places(nodes) {
    const places = {};
    const turn = nodes.length === 4 ? -Math.PI / 4 : 0;
    nodes.forEach((node, index) => {
      const angle = (2 * Math.PI * index) / nodes.length - Math.PI / 2 + turn;
      const isAlone = nodes.length === 1;
      places[node.id] = {
        x: 50 + (isAlone ? 0 : 36 * Math.cos(angle)),
        y: (nodes.length === 3 ? 58 : 50) + (isAlone ? 0 : (nodes.length === 3 ? 42 : 37) * Math.sin(angle)),
      };
    });
    return places;
  },

  /** Draws the view. Messages that were not there before leave their sender. */
  draw(stage, view, before, selected, select) {
    const name = (message) => [message.from, message.to, message.kind, message.text].join();
    const known = new Set(before.messages.map(name));
    const places = Stage.places(view.nodes);
    update(stage, [
      Stage.links(view, places),
      ...view.nodes.map((node) => Stage.node(view, node, places[node.id], selected, select)),
      ...view.messages.slice(0, Stage.maxMessages).map((message, index) =>
        Stage.message(message, index, selected, select, !known.has(name(message)))),
      make("p", { class: "more", "data-total": view.messages.length }),
    ]);
    stage.classList.toggle("crowded", view.nodes.length > 3);
    Stage.arrange(stage);
  },

  /** Puts each message near the middle of its link, where it covers nothing. Hides it if there is no room. */
  arrange(stage) {
    const messages = [...stage.querySelectorAll(".message")];
    messages.forEach((message) => { message.hidden = false; });
    // All reads come before the writes, so that the browser computes the layout once.
    const box = (element) => ({ x: element.offsetLeft, y: element.offsetTop, width: element.offsetWidth, height: element.offsetHeight });
    const bounds = box(stage);
    const nodes = new Map([...stage.querySelectorAll(".node")].map((node) => [node.dataset.node, box(node)]));
    const sizes = messages.map(box);
    const taken = [...nodes.values()];
    messages.forEach((message, index) => {
      const from = nodes.get(message.dataset.from);
      const to = nodes.get(message.dataset.to);
      const place = Stage.freePlace({ ...sizes[index], x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, taken, bounds);
      message.hidden = !place;
      if (place) {
        taken.push(place);
        message.style.cssText = `left:${place.x}px;top:${place.y}px;--dx:${from.x - place.x}px;--dy:${from.y - place.y}px`;
      }
    });
    const more = stage.querySelector(".more");
    const omitted = more.dataset.total - (taken.length - nodes.size);
    more.textContent = omitted > 0 ? `${omitted} more in the list of messages below` : "";
  },

  /** Returns the free box that is nearest to the wanted one, or null. The x and y of a box are its centre. */
  freePlace(wanted, taken, bounds) {
    const { width, height } = wanted;
    const gap = 2;
    const isFree = (x, y) => x >= width / 2 && x <= bounds.width - width / 2 && y >= height / 2 && y <= bounds.height - height / 2
        && taken.every((it) => Math.abs(it.x - x) >= (it.width + width) / 2 + gap || Math.abs(it.y - y) >= (it.height + height) / 2 + gap);
    let best = null;
    for (let row = -8; row <= 8; row++) {
      for (let column = -8; column <= 8; column++) {
        const x = wanted.x + column * 16;
        const y = wanted.y + (row * (height + gap)) / 2;
        const distance = row * row + column * column;
        if ((!best || distance < best.distance) && isFree(x, y)) {
          best = { x, y, width, height, distance };
        }
      }
    }
    return best;
  },

  links(view, places) {
    const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
    svg.setAttribute("aria-hidden", "true");
    svg.setAttribute("viewBox", "0 0 100 100");
    svg.setAttribute("preserveAspectRatio", "none");
    view.nodes.forEach((from) => {
      view.nodes.filter((to) => to.id > from.id).forEach((to) => {
        const cuts = [from.id + "->" + to.id, to.id + "->" + from.id].filter((it) => view.cuts.includes(it));
        const line = document.createElementNS("http://www.w3.org/2000/svg", "line");
        line.setAttribute("x1", places[from.id].x);
        line.setAttribute("y1", places[from.id].y);
        line.setAttribute("x2", places[to.id].x);
        line.setAttribute("y2", places[to.id].y);
        line.setAttribute("class", ["link", "half-cut", "cut"][cuts.length]);
        svg.append(line);
      });
    });
    return svg;
  },

  /** Says who leads, and who only believes to. */
  role(view, node) {
    if (node.role !== "leader") {
      return node.role === "down" ? "crashed" : node.role;
    }
    const isDeposed = view.nodes.some((other) => !Ballots.isNone(other.promised)
        && Ballots.compare(other.promised, node.leader) > 0);
    return isDeposed ? "thinks it leads" : "leader";
  },

  node(view, node, place, selected, select) {
    const isUp = node.role !== "down";
    const role = Stage.role(view, node);
    const unsynced = node.entries.filter((entry) => !entry.isDurable).length;
    const unreachable = view.nodes.map((other) => other.id).filter((id) => view.cuts.includes(node.id + "->" + id));
    const promise = (name, ballot, title) => make("span", { class: "promise", title },
        make("span", {}, name), make("b", { class: Ballots.colour(ballot) }, Ballots.isNone(ballot) ? "–" : ballot));
    return make("button", {
      class: "node " + node.role + (role.startsWith("thinks") ? " deposed" : ""),
      style: `left:${place.x}%;top:${place.y}%`,
      "aria-pressed": String(selected === "node " + node.id),
      "data-node": node.id,
      onclick: () => select("node " + node.id),
    },
    make("span", { class: "name" }, make("i", {}, String(node.id)), " ", role),
    isUp ? promise("promised", node.promised, "The highest ballot that this node has promised") : null,
    promise("on disk", node.promisedOnDisk, "The promise that the node would find after a crash"),
    make("span", { class: "promise", title: "The last slot that this node has applied" },
        make("span", {}, "applied"), make("b", {}, !isUp || node.chosenThrough === 0 ? "–" : "slot " + node.chosenThrough)),
    unreachable.length > 0 ? make("span", { class: "spoken" }, "links cut to " + unreachable.join(", ")) : null,
    node.isStalled ? make("span", { class: "stalled" }, `disk stalls, ${unsynced} unsynced`) : null);
  },

  /** Returns what fits on a small label. */
  label(message) {
    const kind = message.kind.replace("PreVote", "Pre-vote ").replace(/([a-z])([A-Z])/g, "$1 $2").trim();
    const values = [...message.text.matchAll(/\[(.*?)\]/g)].map((match) => match[1]).join(", ");
    if (message.kind === "Prepare") {
      return `${kind} ${Stage.ballot(message)}`;
    }
    if (message.kind === "Promise" && values) {
      return `${kind}, voted ${values}`;
    }
    return message.kind === "Accept" ? `${kind} ${values}` : kind;
  },

  ballot(message) {
    const ballot = /ballot=([\d.]+)/.exec(message.text);
    return ballot ? ballot[1] : "";
  },

  message(message, index, selected, select, isNew) {
    return make("button", {
      class: "message " + Ballots.colour(Stage.ballot(message)) + (message.isHeld ? " held" : "") + (isNew ? " new" : ""),
      "data-from": message.from,
      "data-to": message.to,
      title: `${message.from} to ${message.to}: ${message.kind} ${message.text}`,
      "aria-pressed": String(selected === "message " + index),
      onclick: () => select("message " + index),
    }, make("span", { class: "route" }, `${message.from}→${message.to}`), " ", Stage.label(message));
  },

  /** Draws slots as columns, and the votes of each ballot as a row. */
  slots(view, quorum) {
    const votes = [];
    view.nodes.forEach((node) => node.entries.forEach((entry) => votes.push({ ...entry, node: node.id })));
    const slots = [...new Set(votes.map((vote) => vote.slot))].sort((a, b) => a - b).slice(-12);
    const ballots = [...new Set(votes.map((vote) => vote.ballot))].filter(Boolean).sort(Ballots.compare).reverse();
    if (slots.length === 0) {
      return make("p", { class: "quiet" }, "No acceptor has voted yet.");
    }
    const row = (name, className, cell) => make("tr", {},
        make("th", { scope: "row" }, make("span", { class: className }, name)), ...slots.map((slot) => make("td", {}, ...cell(slot))));
    const head = make("tr", {}, make("td", {}), ...slots.map((slot) => make("th", { scope: "col" }, "slot " + slot)));
    const rows = ballots.map((ballot) => row("ballot " + ballot, "badge " + Ballots.colour(ballot), (slot) =>
      Stage.votes(votes.filter((vote) => vote.slot === slot && vote.ballot === ballot), quorum)));
    const applied = row("applied by", "quiet", (slot) => {
      const by = view.nodes.filter((node) => node.role !== "down" && node.chosenThrough >= slot);
      return [make("span", { class: by.length ? "applied" : "quiet" }, by.map((node) => node.id).join(" ") || "–")];
    });
    return make("table", {}, make("thead", {}, head), make("tbody", {}, ...rows, applied));
  },

  votes(votes, quorum) {
    if (votes.length === 0) {
      return [];
    }
    const byNode = new Map(votes.map((vote) => [vote.node, vote]));
    const decree = votes[votes.length - 1].decree.slice(1, -1);
    const dots = [...byNode.values()].map((vote) => make("i", {
      class: "dot " + Ballots.colour(vote.ballot) + (vote.isDurable ? "" : " volatile"),
      role: "img",
      title: `node ${vote.node}, ${vote.isDurable ? "on disk" : "only in memory"}`,
    }, String(vote.node)));
    const isChosen = new Set(votes.filter((vote) => vote.isDurable).map((vote) => vote.node)).size >= quorum;
    return [
      make("span", { class: "decree" + (decree === "noop" ? " quiet" : "") }, decree),
      make("span", { class: "dots" }, ...dots, isChosen ? make("b", { class: "chosen" }, "chosen") : null),
    ];
  },
};
