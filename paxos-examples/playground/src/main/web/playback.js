// Moves through a run by itself, at the pace of a reader.
"use strict";

class Playback {
  /** Takes the button, and a function that shows the next step and returns its text, or null if it is the last. */
  constructor(button, advance) {
    this.button = button;
    this.advance = advance;
    this.timer = null;
  }

  get isPlaying() {
    return this.timer !== null;
  }

  /** Shows the next step when the visitor has had the time to read this text. */
  playAfter(text) {
    clearTimeout(this.timer);
    const millis = 1200 + 230 * text.split(/\s+/).length;
    this.timer = setTimeout(() => this.step(), millis);
    this.button.replaceChildren("Pause", make("i", { class: "progress", style: `animation-duration:${millis}ms` }));
  }

  /** Shows the next step now, and plays on. */
  step() {
    const text = this.advance();
    if (text === null) {
      this.pause();
    } else {
      this.playAfter(text);
    }
  }

  pause() {
    clearTimeout(this.timer);
    this.timer = null;
    this.button.textContent = "Play";
  }
}
