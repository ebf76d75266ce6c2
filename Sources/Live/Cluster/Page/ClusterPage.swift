import HTMLPages
import HTTPSupport
import Localization

/// The page on which a live cluster is seen and hurt: one file, which asks for nothing but the cluster's own interface.
enum ClusterPage {
  static func response(token: String, title: Text) -> WebResponse {
    do {
      let page = try PageTemplate.fill(
        "cluster.html",
        with: [
          "title": PageText.markup(title), "token": token,
          "translations": PageTemplate.translations(for: ["cluster.js"]),
        ])
      return WebResponse(.ok, "text/html; charset=utf-8", Array(page.utf8))
    } catch {
      return WebResponse(.internalServerError, "text/plain; charset=utf-8", Array("\(error)\n".utf8))
    }
  }
}
