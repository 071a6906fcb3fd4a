// Draws the cluster: the client, nodes, links and messages.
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

/**
 * Replaces the children that differ, so that the browser need not lay out the others again. The
 * card of a node stays, so that it keeps the focus and a click that has begun.
 */
function update(parent, children) {
  const old = [...parent.children];
  children.forEach((child, index) => {
    if (!old[index]) {
      parent.append(child);
    } else if (child.dataset.node && child.dataset.node === old[index].dataset.node) {
      [...child.attributes].forEach(({ name, value }) => old[index].setAttribute(name, value));
      update(old[index], [...child.children]);
    } else if (!old[index].isEqualNode(child)) {
      old[index].replaceWith(child);
    }
  });
  old.slice(children.length).forEach((child) => child.remove());
}

const Ballots = {
  compare(a, b) {
    const [x, y] = [a, b].map(Ballots.parts);
    return x[0] - y[0] || x[1] - y[1] || x[2] - y[2];
  },
  /** Returns the epoch, the attempt and the node of a ballot such as 2.3 or 1:2.3. */
  parts(ballot) {
    return [0, ...ballot.split(/[:.]/).map(Number)].slice(-3);
  },
  isNone(ballot) {
    return !ballot || Ballots.parts(ballot)[1] === 0;
  },
};

/** Colours belong to the values that name them. Every other value has the colour of the text around it, which has no hue. */
const Values = {
  colours: ["red", "blue", "green", "orange", "purple", "teal", "pink", "brown"], // each has a class in page.css

  /** Returns a value of its own for each number from 0. */
  nth(index) {
    const round = Math.floor(index / Values.colours.length);
    return "x=" + Values.colours[index % Values.colours.length] + (round === 0 ? "" : round + 1);
  },

  /** Returns the CSS class of a value such as x=red, red or x=Red2; "" if it has no colour. */
  colour(value) {
    const name = /^(?:\w+=)?([a-z]+)\d*$/i.exec(value)?.[1].toLowerCase();
    return Values.colours.includes(name) ? name : "";
  },

  /** Returns a text as pieces, in which the values have their colours. */
  paint(text) {
    return text.split(/([\w=-]+)/).map((word) => (Values.colour(word) ? make("span", { class: Values.colour(word) }, word) : word));
  },
};

/** Returns the short name of a decree such as [x=red]. */
function valueName(decree) {
  return decree.slice(1, -1).replace(/^stop epoch=(\d+).*/, "stop #$1");
}

const Stage = {
  maxMessages: 20,
  clientPlace: { x: 16, y: 14 },

  /** Returns the place of each node in percent of the stage: a ring that touches its edges. */
  places(nodes) {
    const angles = nodes.map((node, index) => (2 * Math.PI * index) / nodes.length);
    const halfWidth = Math.max(0.5, ...angles.map(Math.sin));
    const height = Math.max(1, ...angles.map((angle) => 1 - Math.cos(angle)));
    return Object.fromEntries(nodes.map((node, index) => [node.id, {
      x: 50 + (34 * Math.sin(angles[index])) / halfWidth,
      y: 14 + (72 * (1 - Math.cos(angles[index]))) / height,
    }]));
  },

  /**
   * Draws a scene: the "view" of the cluster, the "messages" of Traffic, the "requests" of Client,
   * whether it "isInLesson", "isValuesOnly" and "isAnimated", and what is "selected". If it has a
   * function "footer", that ends the card of each node.
   */
  draw(stage, scene, select) {
    const { view, messages } = scene;
    const places = Stage.places(view.nodes);
    // Heartbeats pile up in a lesson, and would bury what its text is about. They stay in the list.
    const isDrawn = (message) => message.isAbout || !scene.isInLesson || !message.kind.startsWith("Heartbeat");
    const byImportance = messages.filter(isDrawn).sort((a, b) => b.isAbout - a.isAbout);
    update(stage, [
      Stage.links(view, places, scene.requests),
      Stage.client(scene.requests),
      ...view.nodes.map((node) => Stage.node(scene, node, places[node.id], select)),
      ...byImportance.slice(0, Stage.maxMessages).map((message) => Stage.message(scene, message, select)),
      make("p", { class: "more", "data-total": messages.filter((it) => it.fate === "flying").length }),
    ]);
    stage.classList.toggle("crowded", view.nodes.length > 5);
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
    const taken = [...nodes.values(), box(stage.querySelector(".client"))];
    messages.forEach((message, index) => {
      const from = nodes.get(message.dataset.from);
      const to = nodes.get(message.dataset.to);
      const way = message.classList.contains("arrived") ? 0.7 : 0.5;
      const wanted = { ...sizes[index], x: from.x + way * (to.x - from.x), y: from.y + way * (to.y - from.y) };
      const place = Stage.freePlace(wanted, taken, bounds);
      message.hidden = !place;
      if (place) {
        taken.push(place);
        message.style.cssText = `left:${place.x}px;top:${place.y}px;--dx:${from.x - place.x}px;--dy:${from.y - place.y}px`;
      }
    });
    const more = stage.querySelector(".more");
    const omitted = more.dataset.total - messages.filter((it) => it.matches(".flying:not([hidden])")).length;
    more.textContent = omitted > 0 ? `${omitted} more in the list of messages below` : "";
  },

  /** Returns the free box that is nearest to the wanted one, or null. The x and y of a box are its centre. */
  freePlace(wanted, taken, bounds) {
    const { width, height } = wanted;
    const gap = 2;
    const isFree = (x, y) => x >= width / 2 && x <= bounds.width - width / 2 && y >= height / 2 && y <= bounds.height - height / 2
        && taken.every((it) => Math.abs(it.x - x) >= (it.width + width) / 2 + gap || Math.abs(it.y - y) >= (it.height + height) / 2 + gap);
    let best = null;
    for (let row = -12; row <= 12; row++) {
      for (let column = -12; column <= 12; column++) {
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

  links(view, places, requests) {
    const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
    svg.setAttribute("aria-hidden", "true");
    const add = (name, className, percents) => {
      const element = svg.appendChild(document.createElementNS(svg.namespaceURI, name));
      element.setAttribute("class", className);
      Object.entries(percents).forEach(([key, value]) => element.setAttribute(key, value + "%"));
      return element;
    };
    const draw = (from, to, className) => add("line", className, { x1: from.x, y1: from.y, x2: to.x, y2: to.y });
    const marks = [];
    view.nodes.forEach((from) => {
      view.nodes.filter((to) => to.id > from.id).forEach((to) => {
        const [a, b] = [places[from.id], places[to.id]];
        const cuts = [from.id + "->" + to.id, to.id + "->" + from.id].filter((it) => view.cuts.includes(it));
        draw(a, b, [from.role === "down" || to.role === "down" ? "idle" : "link", "half-cut", "cut"][cuts.length]);
        if (cuts.length > 0) {
          marks.push({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, text: cuts.length === 1 ? "✕ " + cuts[0].replace("->", "→") : "✕" });
        }
      });
    });
    marks.forEach(({ x, y, text }) => add("text", "cut", { x, y }).append(text));
    requests.filter((it) => it.state === "waiting").forEach((it) => draw(Stage.clientPlace, places[it.node], "request"));
    return svg;
  },

  client(requests) {
    const titles = {
      waiting: "has not answered yet",
      done: "has answered that the request took effect",
      refused: "has answered that the request will never take effect",
      unsure: "cannot answer any more; the request may still take effect",
    };
    return make("div", { class: "client", style: `left:${Stage.clientPlace.x}%;top:${Stage.clientPlace.y}%` },
      make("span", { class: "name" }, new Set(requests.map((it) => it.node)).size > 1 ? "Clients" : "Client"),
      requests.length === 0 ? make("span", { class: "fact" }, "no request yet") : null,
      ...requests.slice(-3).map((it) => make("span", { class: "fact " + it.state, title: `Node ${it.node} ${titles[it.state]}` },
        make("b", {}, ...Values.paint(it.text)), " ", make("span", {}, it.state, it.state === "waiting" ? make("span", { class: "wide" }, " for node " + it.node) : null))));
  },

  /** Says who leads, and who only believes to. */
  role(view, node) {
    if (node.role !== "leader") {
      const kind = view.members.find((it) => it.id === node.id).kind;
      return node.role === "down" ? "crashed" : { voter: node.role, outside: "no member" }[kind] || kind;
    }
    const isDeposed = view.nodes.some((other) => other.promised && Ballots.compare(other.promised, node.leader) > 0);
    return isDeposed ? "thinks it leads" : "leader";
  },

  /** Returns the entry that a card shows of these: that of the last slot, and a no-op only if there is nothing else. */
  latest(entries, isValuesOnly) {
    const bySlot = [...new Map(entries.map((entry) => [entry.slot, entry])).values()].sort((a, b) => b.slot - a.slot);
    return bySlot.find((entry) => entry.decree !== "[noop]") || (isValuesOnly ? undefined : bySlot[0]);
  },

  node({ view, isValuesOnly, selected, footer }, node, place, select) {
    const isUp = node.role !== "down";
    const role = Stage.role(view, node);
    const unsynced = node.entries.filter((entry) => !entry.isDurable).length;
    const unreachable = view.nodes.map((other) => other.id).filter((id) => view.cuts.includes(node.id + "->" + id));
    const promised = isUp ? node.promised : node.promisedOnDisk;
    const [epoch] = Ballots.parts(promised);
    const accepted = Stage.latest(node.entries.filter((entry) => entry.ballot), isValuesOnly);
    const applied = Stage.latest(node.entries.filter((entry) => isUp && entry.slot <= node.chosenThrough), isValuesOnly);
    const fact = (name, title, ...value) => make("span", { class: "fact", title },
        make("span", {}, name), " ", make("b", {}, ...value));
    const value = (entry) => Values.paint(entry ? valueName(entry.decree) : "–");
    const isInSnapshot = isUp && !applied && !isValuesOnly && node.chosenThrough > 0;
    return make("button", {
      class: "node " + node.role + (role.startsWith("thinks") ? " deposed" : ""),
      style: `left:${place.x}%;top:${place.y}%`,
      "aria-pressed": String(selected === "node " + node.id),
      "data-node": node.id,
      onclick: () => select("node " + node.id),
    },
    make("span", { class: "name" }, make("i", {}, String(node.id)), " ", role),
    fact("promised", "This node ignores all lower ballots",
        ...(Ballots.isNone(promised) ? [epoch > 0 ? "epoch " + epoch : "–"] : [make("span", { class: "wide" }, "ballot "), promised])),
    fact("accepted", "The latest value that this node has voted for", ...value(accepted)),
    make("span", { class: "where wide" }, accepted ? `in ballot ${accepted.ballot}${isValuesOnly ? "" : ", slot " + accepted.slot}` : ""),
    fact("applied", "The latest value that this node knows to be chosen, and has executed", ...(isInSnapshot ? ["snapshot"] : value(applied))),
    unreachable.length > 0 ? make("span", { class: "spoken" }, "links cut to " + unreachable.join(", ")) : null,
    isUp && node.isStalled ? make("span", { class: "warning" }, unsynced > 0 ? "vote not on disk" : "disk stalls") : null,
    isUp && Ballots.compare(promised, node.promisedOnDisk) > 0 && !Ballots.isNone(promised) && unsynced === 0
      ? make("span", { class: "warning" }, "promise not saved") : null,
    footer?.(node));
  },

  /** Returns what fits on a small label. */
  label(message, isValuesOnly = false) {
    const kind = message.kind.replace("PreVote", "Pre-vote ").replace(/([a-z])([A-Z])/g, "$1 $2").trim();
    const values = (message.text.match(/\[.*?\]/g) || []).map(valueName).filter((it) => !isValuesOnly || it !== "noop").join(", ");
    if (message.kind === "Prepare") {
      return `${kind} ${Stage.ballot(message)}`;
    }
    if (message.kind === "Promise" && values) {
      return `${kind}, voted ${values}`;
    }
    return ["Accept", "Forward", "Decrees"].includes(message.kind) ? `${kind} ${values}` : kind;
  },

  ballot(message) {
    const ballot = /ballot=([\d.:]+)/.exec(message.text);
    return ballot ? ballot[1] : "";
  },

  /** Draws a message. Only one that is still on its way can be selected. */
  message({ isValuesOnly, isAnimated, selected }, message, select) {
    const isFlying = message.fate === "flying";
    const classes = {
      held: isFlying && message.isHeld,
      about: message.isAbout,
      moving: isAnimated && (message.isNew || !isFlying),
    };
    return make(isFlying ? "button" : "span", {
      class: ["message", message.fate, ...Object.keys(classes).filter((it) => classes[it])].join(" "),
      "data-from": message.from,
      "data-to": message.to,
      "data-index": message.index,
      title: `${message.from} to ${message.to}${isFlying ? "" : ", " + message.fate}: ${message.kind} ${message.text}`,
      "aria-pressed": isFlying ? String(selected === "message " + message.index) : null,
      onclick: () => isFlying && select("message " + message.index),
    }, make("span", { class: "label" }, make("b", {}, `${message.from}→${message.to}`), " ", ...Values.paint(Stage.label(message, isValuesOnly))),
    isFlying ? null : make("i", {}, " " + message.fate));
  },
};
