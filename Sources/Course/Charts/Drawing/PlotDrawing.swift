import HTMLPages
import Localization

/// A plot as a drawing: the box that the bounds leave, the line of the others, and the student's own point.
enum PlotDrawing {
  private static let (width, height) = (640.0, 380.0)
  private static let (left, right, top, bottom) = (52.0, 24.0, 42.0, 46.0)

  static func section(_ plot: Chart.Plot) -> String {
    """
    <section>
    <h2>\(PageText.markup(plot.title))</h2>
    <p>\(PageText.markup(plot.remark))</p>
    <figure class="plot">\(drawing(plot))</figure>
    </section>
    """
  }

  private static func drawing(_ plot: Chart.Plot) -> String {
    func x(_ value: Double) -> Double { left + plot.across.place(of: value) * (width - left - right) }
    func y(_ value: Double) -> Double {
      height - bottom - plot.upwards.place(of: value) * (height - top - bottom)
    }
    let (origin, end) = ((x: left, y: height - bottom), (x: width - right, y: top))
    let inWords = (plot.others + [plot.own]).map(words).joined(by: "; ")
    var svg =
      "<svg viewBox=\"0 0 \(number(width)) \(number(height))\" role=\"img\" aria-label=\"\(PageText.markup("\(plot.title): \(inWords)"))\">"
      + "<rect class=\"allowed\" x=\"\(number(origin.x))\" y=\"\(number(y(plot.upwards.bound)))\" "
      + "width=\"\(number(x(plot.across.bound) - origin.x))\" height=\"\(number(origin.y - y(plot.upwards.bound)))\"/>"
      + line((origin.x, origin.y), (end.x, origin.y)) + line((origin.x, origin.y), (origin.x, end.y))
    for (value, at) in ticks(plot.across).map({ ($0, x($0)) }) {
      svg += label(Text(verbatim: short(value)), at, origin.y + 16, "middle")
    }
    for (value, at) in ticks(plot.upwards).map({ ($0, y($0)) }) {
      svg += label(Text(verbatim: short(value)), origin.x - 8, at + 4, "end")
    }
    svg += label(plot.across.title, end.x, height - 8, "end") + label(plot.upwards.title, 8, 14, "start")
    let joined = plot.others.map { "\(number(x($0.across))),\(number(y($0.upwards)))" }
    svg += "<polyline class=\"others\" points=\"\(joined.joined(separator: " "))\"/>"
    for point in plot.others { svg += dot(point, x(point.across), y(point.upwards), "second", radius: 5) }
    return svg + dot(plot.own, x(plot.own.across), y(plot.own.upwards), "first", radius: 8) + "</svg>"
  }

  /// The point, with its words beside it where there is room.
  private static func dot(_ point: Chart.Point, _ x: Double, _ y: Double, _ style: String, radius: Double)
    -> String
  {
    let isFarRight = x > width * 0.75
    return "<g><title>\(PageText.markup(words(point)))</title>"
      + "<circle class=\"\(style)\" cx=\"\(number(x))\" cy=\"\(number(y))\" r=\"\(number(radius))\"/>"
      + label(
        point.words, isFarRight ? x - radius - 4 : x + radius + 4, y - radius - 1,
        isFarRight ? "end" : "start")
      + "</g>"
  }

  private static func words(_ point: Chart.Point) -> Text {
    "\(point.words): \(short(point.across)), \(short(point.upwards))"
  }

  /// The beginning, the bound and the end.
  private static func ticks(_ axis: Chart.Axis) -> [Double] { [0, axis.bound, axis.scale] }

  private static func line(_ from: (x: Double, y: Double), _ to: (x: Double, y: Double)) -> String {
    "<line class=\"axis\" x1=\"\(number(from.x))\" y1=\"\(number(from.y))\" x2=\"\(number(to.x))\" y2=\"\(number(to.y))\"/>"
  }

  private static func label(_ text: Text, _ x: Double, _ y: Double, _ anchor: String) -> String {
    "<text class=\"scale\" x=\"\(number(x))\" y=\"\(number(y))\" text-anchor=\"\(anchor)\">\(PageText.markup(text))</text>"
  }

  /// To a tenth of a pixel.
  private static func number(_ value: Double) -> String { "\((value * 10).rounded() / 10)" }

  private static func short(_ value: Double) -> String {
    value == value.rounded() ? "\(Int(value))" : "\((value * 10).rounded() / 10)"
  }
}
