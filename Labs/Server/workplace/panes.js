// Arranges the handout, the editor and the terminal so that all three are visible.

// A lower window has no room for an editor above a terminal of 24 rows.
const MIN_TALL_WINDOW_PX = 800;
const WEEK = "course/week0";
const HANDOUTS = { en: "README.md", ko: "README.ko.md" };
// The file of the handout's first step, in each programming language.
const SOURCES = ["src/cafe/server.py", "Sources/Cafe/Server.swift", "internal/cafe/server.go"];

export async function arrangePanes(app, documents, opener, terminals, language) {
  const widgets = () => [...app.shell.widgets("main")];
  function paneOf(widget) {
    if (terminals.has(widget)) return "terminal";
    if (widget.content?.hasClass("jp-MarkdownViewer")) return "handout";
    if (widget.context) return "editor";
  }

  // JupyterLab opens a file on top of the current tab, which would hide the terminal or the handout.
  const placed = new WeakSet(widgets());
  opener.opened.connect((_, widget) => {
    if (placed.has(widget)) return;
    placed.add(widget);
    const peer = widgets().findLast(other => other !== widget && paneOf(other) === paneOf(widget));
    if (peer) app.shell.add(widget, "main", { ref: peer.id });
  });

  // A returning participant has their own tabs.
  if (widgets().some(paneOf)) return;
  const find = name => app.serviceManager.contents.get(`${WEEK}/${name}`, { content: false }).then(({ path }) => path);
  const [handout, source] = await Promise.all([[HANDOUTS[language]], SOURCES].map(names => Promise.any(names.map(find)).catch(() => null)));
  if (handout) documents.openOrReveal(handout, "Markdown Preview");
  if (source) documents.openOrReveal(source, "Editor");
  const terminal = await app.commands.execute("terminal:create-new", { cwd: WEEK });
  for (const launcher of widgets().filter(widget => !paneOf(widget))) launcher.close();

  const tabs = pane => ({ type: "tab-area", currentIndex: 0, widgets: widgets().filter(widget => paneOf(widget) === pane) });
  const split = (orientation, sizes, ...children) => ({ type: "split-area", orientation, sizes, children });
  const tall = split("horizontal", [39, 61], tabs("handout"), split("vertical", [44, 56], tabs("editor"), tabs("terminal")));
  const low = split("horizontal", [46, 54], split("vertical", [42, 58], tabs("handout"), tabs("editor")), tabs("terminal"));
  terminal.parent.restoreLayout({ main: innerHeight >= MIN_TALL_WINDOW_PX ? tall : low });
  // The file list gets its minimum width.
  let columns = terminal;
  while (columns && columns.id !== "jp-main-split-panel") columns = columns.parent;
  columns?.setRelativeSizes([0, 1, 0]);
  if (source) await app.commands.execute("filebrowser:go-to-path", { path: source.replace(/\/[^/]*$/, ""), dontShowBrowser: true });
  app.shell.activateById(terminal.id);
}
