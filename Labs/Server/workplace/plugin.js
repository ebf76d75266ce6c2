// Connects this folder's parts to JupyterLab.
import { colourDiffs } from "./diffs.js";
import { Notices } from "./notices.js";
import { arrangePanes } from "./panes.js";
import { keepSaved } from "./saving.js";

export async function createPlugin(loadPackage) {
  const [application, apputils, docmanager, markdownviewer, terminal, translation] =
    await Promise.all(["application", "apputils", "docmanager", "markdownviewer", "terminal", "translation"].map(loadPackage));
  return {
    id: "lab-workplace:plugin",
    autoStart: true,
    // page_config.json disables the hub's own handler, whose dialog blocks the editor after any lost request.
    provides: application.IConnectionLost,
    requires: [docmanager.IDocumentManager, docmanager.IDocumentWidgetOpener, markdownviewer.IMarkdownViewerTracker,
      terminal.ITerminalTracker, translation.ITranslator],
    activate(app, documents, opener, handouts, terminals, translator) {
      const language = translator.languageCode.startsWith("ko") ? "ko" : "en";
      // overrides.json opens this type in the editor, and other Markdown as a preview.
      app.docRegistry.addFileType({ ...app.docRegistry.getFileType("markdown"), name: "form", extensions: [], pattern: "^SUBMISSION\\.md$" });
      const notices = new Notices(apputils.Notification, documents, language);
      keepSaved(app, opener, terminals, notices);
      handouts.widgetAdded.connect((_, { content }) => content.rendered.connect(() => colourDiffs(content.node)));
      app.restored.then(() => notices.greet());
      app.restored.then(() => arrangePanes(app, documents, opener, terminals, language));
      return async (_, error) => notices.showLostConnection(error.response && (() => app.commands.execute("hub:restart")));
    },
  };
}
