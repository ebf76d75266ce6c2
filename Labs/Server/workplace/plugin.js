// Connects this folder's parts to JupyterLab.
import { colourDiffs } from "./diffs.js";
import { Notices } from "./notices.js";
import { arrangePanes } from "./panes.js";
import { keepSaved } from "./saving.js";

export async function createPlugin(loadPackage) {
  const [apputils, docmanager, markdownviewer, terminal, translation] =
    await Promise.all(["apputils", "docmanager", "markdownviewer", "terminal", "translation"].map(loadPackage));
  return {
    id: "lab-workplace:plugin",
    autoStart: true,
    requires: [docmanager.IDocumentManager, docmanager.IDocumentWidgetOpener, markdownviewer.IMarkdownViewerTracker,
      terminal.ITerminalTracker, translation.ITranslator],
    activate(app, documents, opener, handouts, terminals, translator) {
      const language = translator.languageCode.startsWith("ko") ? "ko" : "en";
      // overrides.json opens this type in the editor, and other Markdown as a preview.
      app.docRegistry.addFileType({ ...app.docRegistry.getFileType("markdown"), name: "form", extensions: [], pattern: "^SUBMISSION\\.md$" });
      keepSaved(app, opener, terminals, new Notices(apputils.Notification, documents, language));
      handouts.widgetAdded.connect((_, { content }) => content.rendered.connect(() => colourDiffs(content.node)));
      app.restored.then(() => arrangePanes(app, documents, opener, terminals, language));
    },
  };
}
