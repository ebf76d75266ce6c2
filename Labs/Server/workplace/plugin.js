// Connects this folder's parts to JupyterLab.
import { keepCompletion } from "./completion.js";
import { Connection } from "./connection.js";
import { colourDiffs } from "./diffs.js";
import { Notices } from "./notices.js";
import { arrangePanes } from "./panes.js";
import { keepSaved } from "./saving.js";
import { connectTerminal } from "./terminal.js";

export async function createPlugin(loadPackage) {
  const [application, apputils, docmanager, lsp, markdownviewer, services, terminal, translation] = await Promise.all(
    ["application", "apputils", "docmanager", "lsp", "markdownviewer", "services", "terminal", "translation"].map(loadPackage));
  return {
    id: "lab-workplace:plugin",
    autoStart: true,
    // page_config.json disables the hub's own handler, whose dialog blocks the editor after any lost request.
    provides: application.IConnectionLost,
    requires: [docmanager.IDocumentManager, docmanager.IDocumentWidgetOpener, markdownviewer.IMarkdownViewerTracker,
      terminal.ITerminalTracker, translation.ITranslator, lsp.ILSPDocumentConnectionManager],
    activate(app, documents, opener, handouts, terminals, translator, languageServers) {
      const language = translator.languageCode.startsWith("ko") ? "ko" : "en";
      // overrides.json opens this type in the editor, and other Markdown as a preview.
      app.docRegistry.addFileType({ ...app.docRegistry.getFileType("markdown"), name: "form", extensions: [], pattern: "^SUBMISSION\\.md$" });
      const notices = new Notices(apputils.Notification, documents, language);
      const saveAll = keepSaved(app, opener, notices);
      const settings = app.serviceManager.serverSettings;
      const connection = new Connection(
        options => services.ServerConnection.makeRequest(`${settings.baseUrl}api/status`, options, settings), notices);
      terminals.widgetAdded.connect((_, { content }) => connectTerminal(content, connection, saveAll, notices));
      keepCompletion(languageServers, connection);
      handouts.widgetAdded.connect((_, { content }) => content.rendered.connect(() => colourDiffs(content.node)));
      app.restored.then(() => notices.greet()).then(() => connection.watch());
      app.restored.then(() => arrangePanes(app, documents, opener, terminals, language));
      return async (_, error) => error.response && notices.showStoppedServer(() => app.commands.execute("hub:restart"));
    },
  };
}
