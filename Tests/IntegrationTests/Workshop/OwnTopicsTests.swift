import Foundation
import Languages
import TestSupport
import Testing
import WorkshopAPI

/// A course that lists its topics, from the site through the server to the exports.
@Suite(.needsSandbox)
struct OwnTopicsTests {
  private let term: Term

  init() throws { term = Term(in: try Scratch.folder()) }

  /// Expects that the class's screens, exports and site name no stage or unit that matches.
  private func expectNone(of others: Regex<Substring>, in screens: [String], work: String) throws {
    try term.lab("package --site site --language en")
    var texts = try screens + [term.read("site/index.html")]
    for command in ["", "ana", "assignments", "--by assignment", "--by week"] {
      texts.append(try term.lab("gradebook " + command))
    }
    try term.shell("mkdir out")
    for format in ["csv", "json", "canvas", "moodle", "nbgrader", "gradescope", "autolab"] {
      let selection = ["csv", "json", "nbgrader"].contains(format) ? "" : " --assignment \(work)"
      texts.append(try term.lab("gradebook --export \(format) out/\(format)" + selection))
    }
    try term.lab("gradebook --report out/class.html")
    try term.lab("gradebook --feedback out/feedback")
    texts += try SourceFiles.all(in: term.folder.appendingPathComponent("out")).map {
      try term.read("out/" + $0)
    }
    texts += try SourceFiles.all(in: term.folder.appendingPathComponent("site"))
    texts.append(try term.shell(#"find site -name '*.html' -exec sed -n '/<nav/,/<\/nav>/p' {} + | sort -u"#))
    for text in texts { #expect(text.firstMatch(of: others)?.0 == nil, "\(text.prefix(2_000))") }
  }

  @Test func `A perfect student of three own exercises has 34 of 34`() throws {
    let release = ReleasedData.folder.deletingLastPathComponent().path + "/0.5.0/own-exercises"
    let units = ["mapreduce", "snapshots", "paxos"]
    try term.shell(
      "cp -R '\(release)/exercises' . && cd exercises/paxos && touch flow.png && echo '![flow](flow.png)' >> README.md"
    )
    // The upgrade step. It gives trust before it looks for the scenario.
    try term.shell("sed -i '/^exercise = /s/)$/, outage_ms=0)/' exercises/*/checks.py")
    try term.lab("verify paxos --trust --scenarios none", status: 64)
    try term.write(
      """
      course: CS 417
      topics: [mapreduce, snapshots, paxos]
      programming_languages: [python]
      seeds: 1
      time_zone: UTC
      weeks: {mapreduce: {due: 2090-02-01}}
      """, to: "course.yaml")
    try term.write("id,name,email\nana,Ana Lee,ana@x.edu\n", to: "class.csv")
    try term.lab("gradebook roster class.csv")
    try FixedSeeds.installKeys(in: term.folder)
    let workshop = try RunningWorkshop(term, options: ["--jobs", "1"])
    try term.shell("mkdir laptop")
    let laptop = Term(in: term.folder.appendingPathComponent("laptop"))
    var screens = try [
      laptop.lab("join \(workshop.url) \(workshop.code(of: "ana"))"), laptop.lab("start", status: 64),
    ]
    for unit in units {
      screens.append(try laptop.lab("start \(unit)"))
      try laptop.shell("cp -R ../exercises/\(unit)/solution/python/src \(unit)")
      try RunningWorkshop.fillInForm(of: unit, in: laptop.folder)
      screens.append(try laptop.lab("submit \(unit) --send"))
    }
    #expect(
      LabProcess.waitUntil(seconds: 600, stepMicroseconds: 1_000_000) {
        workshop.process.errorsSoFar.ranges(of: ": graded").count == units.count
      })
    #expect(try term.lab("gradebook").contains(/(?s)mapreduce +snapshots +paxos.*\b34\b.*ana.* 34\n/))
    screens += try [
      laptop.lab(""), laptop.lab("status"), workshop.client.send(.board, token: workshop.boardToken).text,
    ]
    try expectNone(of: /week\d|gossip|shards|byzantine|\b[0-4][A-G]\b|swift\//, in: screens, work: "paxos")
    #expect(
      try term.read("site/en/python/paxos/index.html").contains(#"src="../../../Images/paxos/flow.png""#))
    #expect(try term.files(in: "site/Images/paxos") == ["flow.png"])
  }

  @Test func `The one-day calendar has its two stages, also for a client that does not know the key`() throws
  {
    try term.write(
      term.lab("gradebook --settings --calendar day --start 2090-03-02 --time-zone UTC"), to: "course.yaml")
    try term.enrol("id,name,email\nana,Ana Lee,ana@x.edu\n")
    try term.submit("ana", at: "2020-01-01", for: "day1")
    #expect(try term.totals() == ["ana": "15"] && term.open().grades().maxPoints == 15)
    let workshop = try RunningWorkshop(term)
    var report = ProgressReport(stage: "1A")
    report.doneStages = ["0A", "3A"]
    let updates = try workshop.client.send(
      .progress, token: workshop.token(of: "ana"), body: JSONEncoder().encode(report)
    )
    .decoded(CourseUpdates.self)
    #expect(updates.settings?.contains("due: 2090-03-02") == true)
    #expect(updates.settings?.contains("topics: [week0, 1A, 2A]") == true)
    let room = try workshop.client.send(.room, token: workshop.projectorToken).text
    #expect(room.contains("0A") && room.contains("1A"), "\(room)")
    try expectNone(
      of: /week[34]|gossip|shards|byzantine|\b(?:[12][B-G]|[34][A-G])\b/, in: [room], work: "day1")
  }
}
