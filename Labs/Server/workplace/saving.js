// Decides when documents are saved and reloaded.
//
// An autosave races with the next command, so the terminal must wait for it, which another editor would need too.
// jupyter-collaboration 5.0 also misses a file that `mv` replaces by an older one, and then overwrites it.
import { OpenFile } from "./open-file.js";

const PAUSE_MS = 700, POLL_MS = 2000;

/// Returns a function that saves all edits now, and returns false if the server did not answer.
export function keepSaved(app, opener, notices) {
  const files = new Map();
  const unsaved = () => [...files.values()].filter(file => file.isUnsaved);

  opener.opened.connect(async (_, { context }) => {
    await context.ready;
    if (files.has(context) || context.factoryName !== "text") return;
    const file = new OpenFile(context, app.serviceManager.contents, notices);
    files.set(context, file);
    context.disposed.connect(() => {
      files.delete(context);
      notices.clear(context);
    });
    let pause;
    context.model.contentChanged.connect(() => {
      clearTimeout(pause);
      pause = setTimeout(() => file.isBusy || file.sync(), PAUSE_MS);
    });
    // Ctrl+S and closing a tab call this. JupyterLab's version would take our saves for another program's.
    context.save = async () => {
      if (await file.sync()) throw new Error(`${context.path} is not saved`);
    };
  });

  function poll() {
    const visible = [...app.shell.widgets("main")].filter(widget => widget.isVisible && !document.hidden);
    for (const [context, file] of files) {
      if (!file.isBusy && (file.isUnsaved || visible.some(widget => widget.context === context))) file.sync();
    }
  }
  setInterval(poll, POLL_MS);
  app.shell.currentChanged.connect(poll);
  for (const event of ["blur", "focus"]) window.addEventListener(event, poll);

  // A refused save does not hold the terminal, because the participant needs it to fix the cause, such as a full disk.
  return async () => !(await Promise.all(unsaved().map(file => file.sync()))).includes("offline");
}
