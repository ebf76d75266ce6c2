import { editsBetween } from "./text-edits.js";

// Outside the course folder, so that lab neither builds nor submits the copies.
const COPIES = "unsaved-edits";
const TIMEOUT_MS = 30_000;
const TEXT = { type: "file", format: "text" };
// The hub and the proxies answer with these while they cannot reach JupyterLab.
const UNREACHABLE = [424, 502, 503, 504];

const inTime = request => Promise.race([request, new Promise((_, fail) => setTimeout(fail, TIMEOUT_MS, new Error("timeout")))]);

/// Keeps a text document equal to its file. It compares contents, because `mv` can bring in an older file.
export class OpenFile {
  /// The text that the document and the file last had in common.
  #base;
  /// The file's hash when it was last read, unless it was written since.
  #hash;
  /// Texts whose save got no answer, so the file may have any of them.
  #unconfirmed = new Set();
  #queue = Promise.resolve();
  #queued = 0;

  constructor(context, contents, notices) {
    Object.assign(this, { context, contents, notices });
    this.#base = this.#text;
    this.#hash = context.contentsModel.hash;
  }

  get #text() { return this.context.model.toString(); }
  get isUnsaved() { return !this.context.isDisposed && (this.#text !== this.#base || this.#unconfirmed.size > 0); }
  get isBusy() { return this.#queued > 0; }

  /// Saves or reloads, after any earlier call. Returns the problem, if any, as `problemOf` names it.
  sync() {
    this.#queued++;
    return this.#queue = this.#queue.then(async () => {
      if (this.context.isDisposed) return;
      await (this.isUnsaved ? this.#save() : this.#reload());
      this.context.model.dirty = this.isUnsaved;
      this.notices.clear(this.context);
    }).catch(error => this.#report(error)).finally(() => this.#queued--);
  }

  #report(error) {
    if (this.context.isDisposed) return;
    const problem = problemOf(error);
    // The cause comes after a long path, where a notification would cut it off.
    const reason = error.message.match(/\[Errno \d+\] ([^:]+)/)?.[1] ?? error.message;
    if (this.isUnsaved || problem === "missing") this.notices.show(this.context, problem, reason);
    return problem;
  }

  async #save() {
    const content = this.#text, isRetry = this.#unconfirmed.has(content);
    this.#unconfirmed.add(content);
    this.#hash = undefined;
    try {
      // jupyter_server_config.py answers 409 unless the file has the text in `replaces`.
      await inTime(this.contents.save(this.context.path, { ...TEXT, content, replaces: this.#base }));
      this.#agreeOn(content);
    } catch (error) {
      if (problemOf(error) !== "offline" && !isRetry) this.#unconfirmed.delete(content);
      if (error.response?.status !== 409) throw error;
      const base = this.#base;
      await this.#reload();
      if (this.#base === base) throw error;
      if (this.isUnsaved) await this.#save();
    }
  }

  async #reload() {
    const read = content => inTime(this.contents.get(this.context.path, { ...TEXT, content, hash: true }));
    if (this.#hash && (await read(false)).hash === this.#hash) return;
    const file = await read(true), text = file.content.replace(/\r\n?/g, "\n");
    if (this.context.isDisposed) return;
    if (![this.#base, this.#text, ...this.#unconfirmed].includes(text)) {
      if (this.isUnsaved) await this.#keepCopy();
      const { sharedModel } = this.context.model;
      for (const edit of editsBetween(this.#text, text)) sharedModel.updateSource(edit.start, edit.end, edit.text);
      // One Ctrl+Z too many would save the old text over the new file.
      sharedModel.clearUndoHistory();
    }
    this.#agreeOn(text);
    this.#hash = file.hash;
  }

  async #keepCopy() {
    const copy = `${COPIES}/${new Date().toISOString()}-${this.context.path.replaceAll("/", "-")}`.replaceAll(":", "");
    await inTime(this.contents.save(COPIES, { type: "directory" }));
    // The participant may still be typing.
    for (let content; content !== this.#text;) {
      content = this.#text;
      await inTime(this.contents.save(copy, { ...TEXT, content }));
    }
    this.notices.showConflict(this.context, copy);
  }

  #agreeOn(text) {
    this.#base = text;
    this.#unconfirmed.clear();
  }
}

function problemOf({ response }) {
  if (!response || UNREACHABLE.includes(response.status)) return "offline";
  return { 403: "forbidden", 404: "missing" }[response.status] ?? "refused";
}
