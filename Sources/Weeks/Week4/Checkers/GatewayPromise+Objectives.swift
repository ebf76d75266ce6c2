import Checkers
import LabKit
import Runner
import Workloads

/// How the runs of 4C.promise are scored.
extension GatewayPromise {
  /// No band may ask for more than the contract: a request may time out after 1,000 ms and only then open a breaker, and the
  /// next page takes its time too.
  private static let recoveryMilliseconds: Int =
    1_000 + GatewayBounds.restMilliseconds + GatewayBounds.limitMilliseconds

  /// What a gateway is judged by. The limits stand between designs: one that asks one after the other and hopes, one that asks
  /// another instance where one fails, one that lacks one of the patterns, and one that has them all.
  static let pool = Pool(
    requirement: .gatewayObjectives, leastSeeds: 50,
    quantities: [
      Pool.Quantity("whole pages, of 10,000", title: "complete pages per 10,000", isToBeGreat: true) {
        $0.share("whole pages", of: "pages")
      },
      Pool.Quantity("fresh sections, of 10,000", title: "fresh sections per 10,000", isToBeGreat: true) {
        $0.share("fresh sections", of: "sections")
      },
      Pool.Quantity("ms for half of the pages", title: "median page latency in ms") {
        milliseconds($0, permille: 500)
      },
      Pool.Quantity("ms for 99 % of the pages", title: "p99 page latency in ms") {
        milliseconds($0, permille: 990)
      },
      Pool.Quantity("ms for 99.9 % of the pages", title: "p99.9 page latency in ms") {
        milliseconds($0, permille: 999)
      },
      Pool.Quantity("asks for 100 sections", title: "service requests per 100 sections") {
        $0.share("asks", of: "sections").map { ($0 + 99) / 100 }
      },
      Pool.Quantity("ms until a part is fresh again, 95 %", title: "p95 recovery time in ms") {
        $0.percentile("recovery", permille: 950)
      },
    ],
    bands: [
      Pool.Band(points: 1, [6_500, 8_000, nil, nil, nil, nil, nil]),
      Pool.Band(points: 2, [8_300, 9_200, 130, nil, nil, 150, nil]),
      Pool.Band(points: 2, [9_000, 9_300, 130, 330, nil, 120, recoveryMilliseconds]),
      Pool.Band(points: 5, [9_900, 9_600, 60, 265, 350, 110, recoveryMilliseconds]),
    ])

  private static func milliseconds(_ tally: Tally, permille: Int) -> Int? {
    tally.percentile("latency", permille: permille).map { ($0 + 999) / 1_000 }
  }

  /// Every page that a client was told, in no order.
  var pages: [ServedPage] { Array(clients.checker.served.values) }

  /// From when a part could be had again, after a while in which it could not, until a page showed it fresh; in milliseconds.
  var recoveries: [(part: PagePart, from: Int, to: Int)] {
    PagePart.allCases.flatMap { part in
      let fresh = pages.filter { $0.page[part].isFresh }.map(\.at).sorted()
      // Even a gateway with the longest open period has tried it again by then.
      let wellMilliseconds = GatewayBounds.restMilliseconds + 1_000
      return monkey.recoveries(of: part, wellMilliseconds: wellMilliseconds).compactMap { start in
        fresh.first { $0 >= start * 1_000 }.map { (part: part, from: start, to: $0 / 1_000) }
      }
    }
  }

  /// What this run adds to the figures of all seeds.
  var tally: Tally {
    var tally = Tally()
    for told in pages {
      let sections = PagePart.allCases.map { told.page[$0] }
      tally.add("pages")
      tally.add("sections", sections.count)
      tally.add("fresh sections", sections.count(where: \.isFresh))
      if !sections.contains(.missing) { tally.add("whole pages") }
      tally.note("latency", told.at - told.askedAt)
    }
    tally.add("asks", clients.checker.asks(to: GatewayClients.instances))
    for (_, start, end) in recoveries { tally.note("recovery", end - start) }
    return tally
  }
}
