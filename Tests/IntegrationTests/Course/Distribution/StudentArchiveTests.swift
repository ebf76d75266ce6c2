import CourseFolder
import Curriculum
import Distribution
import Foundation
import Languages
import Platform
import TestSupport
import Testing
import Weeks

@Suite("lab package")
struct StudentArchiveTests {
  @Test func `The archive is under 50 MB, and matches its checksum`() throws {
    let archive = try InstalledLab.archive()
    // The limit is for a release build.
    if !LabProcess.executable.path.lowercased().contains("/debug") {
      #expect(try Data(contentsOf: archive).count < 50_000_000)
    }
    let check = try InstalledLab.shell(
      "sha256sum --check lab.tar.gz.sha256", in: archive.deletingLastPathComponent())
    #expect(check.output == "lab.tar.gz: OK\n")
  }

  @Test func `It has completions and the licences of everything in it`() throws {
    let lab = try InstalledLab.student()
    func text(_ path: String) throws -> String {
      try String(contentsOf: lab.appendingPathComponent(path), encoding: .utf8)
    }
    for path in [
      "bash-completion/completions/lab", "zsh/site-functions/_lab", "fish/vendor_completions.d/lab.fish",
    ] {
      #expect(try text("share/" + path).contains("check-history"))
    }
    let notices = try text("share/doc/lab/THIRD-PARTY-NOTICES.txt")
    for name in [
      "GRDB.swift:", "Yams:", "swift-nio:", "CNIOLLHTTP", "swift-argument-parser:", "Foundation", "Unicode",
      "SQLite is in the public domain", "Thai Open Source Software Center",
    ] {
      #expect(notices.contains(name), "\(name)")
    }
  }

  @Test func `Its help and completions list no command for instructors, who can still run them`() throws {
    let (lab, folder) = (try InstalledLab.student(), try Scratch.folder())
    let completions = try String(
      contentsOf: lab.appendingPathComponent("share/bash-completion/completions/lab"), encoding: .utf8)
    let listings = try [["--help"], ["help"], ["xyzzy"]].map {
      try InstalledLab.run($0, with: lab, in: folder)
    }
    for listing in listings.map({ $0.output + $0.errors }) + [completions] {
      #expect(
        listing.contains("replay") && !listing.contains(/gradebook|verify|bench|diagnose/), "\(listing)")
    }
    let overview = try InstalledLab.run([], with: lab, in: folder).output
    #expect(overview.contains("lab start week0") && !overview.contains("instructor"), "\(overview)")
    #expect(try InstalledLab.run(["gradebook", "--settings"], with: lab, in: folder).status == 0)
    let sample = try InstalledLab.run(["demo", "--class", "sample"], with: lab, in: folder)
    #expect(sample.status != 0 && sample.errors.contains("only an instructor's lab"), "\(sample.errors)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == [])
  }

  @Test func `It has no notes and no solution code, as source, patch or compiled`() throws {
    let lab = try InstalledLab.student()
    let secrets = try SolutionPassages()
    #expect(secrets.sources.count > 1_000)
    let paths = try FileManager.default.subpathsOfDirectory(atPath: lab.path)
    #expect(
      paths.filter { $0.contains(/Solutions|Notes|CatchUp|Designs|Mutants|Variants|instructor$|\.patch$/) }
        == [])
    for path in try SourceFiles.all(in: lab) where !path.hasPrefix("lib/") && path != "bin/lab" {
      // A handout's first steps show a few lines of the solution on purpose.
      let found = secrets.sources(
        ofPassagesIn: String(decoding: try Data(contentsOf: lab.appendingPathComponent(path)), as: UTF8.self))
      #expect(found.count <= (path.hasSuffix(".md") ? 12 : 3), "\(path) has code of \(Set(found))")
    }
    // Compiled code has its module's name in its symbols, and its file's name in its traps.
    let names = Suites.all.flatMap(\.modules).flatMap { ["-e '$s\($0.count)\($0)'", "-e '\($0)/\($0)+'"] }
    #expect(try InstalledLab.shell("grep -rlF \(names.joined(separator: " ")) bin lib", in: lab).output == "")
  }

  @Test func `lab demo shows week 0 failing and then passing, and leaves the current folder empty`() throws {
    let folder = try Scratch.folder()
    let demo = try InstalledLab.run(["demo"], with: InstalledLab.student(), in: folder)
    #expect(demo.status == 0, "\(demo.errors)")
    #expect(demo.output.contains(/(?s)0A\.echo failed.*The fix.*lab start week0/), "\(demo.output)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == [])
    // Neither the screen nor the demo's folder has any of the handout's edits after the first.
    let suite = try #require(Suites.all.first { $0.kind == .introduction })
    let path = try #require(demo.output.firstMatch(of: /\/\S*lab-demo-[0-9A-F-]{36}/)).output
    let week = URL(fileURLWithPath: String(path)).appendingPathComponent(suite.week)
    for edit in try Walkthrough(Handout(suite, .english).week()).edits.dropFirst() {
      let source = try String(contentsOf: week.appendingPathComponent(edit.path), encoding: .utf8)
      for line in edit.lines where line.hasPrefix("+") && line.count > 30 {
        let code = line.dropFirst().trimmingCharacters(in: .whitespaces)
        #expect(!demo.output.contains(code) && !source.contains(code), "\(code)")
      }
    }
  }

  @Test(arguments: CourseLanguage.allCases)
  func `The installation page's links lead to files in the archive`(language: CourseLanguage) throws {
    let lab = try InstalledLab.student()
    let page = lab.appendingPathComponent(language.fileName("INSTALL"))
    let links = try String(contentsOf: page, encoding: .utf8).matches(of: /\]\(([^)]+)\)/).map(\.1)
    #expect(links.contains { $0.hasSuffix(language.fileName("student-guide")) })
    #expect(links.filter { !FileManager.default.fileExists(atPath: "\(lab.path)/\($0)") } == [])
  }

  @Test func `Its own libraries win over any others`() throws {
    let lab = try InstalledLab.student()
    let decoy = try Scratch.folder()
    try Data("not a library".utf8).write(to: decoy.appendingPathComponent("libswiftCore.so"))
    let loaded = try InstalledLab.shell("LD_LIBRARY_PATH=\(decoy.path) ldd bin/lab", in: lab).output
    let swift = loaded.split(separator: "\n").filter {
      $0.contains(/libswift|Foundation|dispatch|sqlite|expat/)
    }
    #expect(swift.count > 8)
    #expect(swift.filter { !$0.contains("=> \(lab.path)/") } == [])
  }

  @Test func `It needs only the listed system libraries and symbol versions`() throws {
    let said = try LabProcess.shell(
      "Tests/Harness/check-libraries '\(InstalledLab.student().path)'", in: LabProcess.repository)
    #expect(said.status == 0, "\(said.output)\(said.errors)")
  }

  @Test func `Only an instructor has the contributors' pages`() throws {
    let manual = try InstalledLab.student().appendingPathComponent("share/lab/Manual")
    let folders = try FileManager.default.contentsOfDirectory(atPath: manual.path)
    #expect(folders.contains("Student") && !folders.contains("Contributor"))
    #expect(try LabProcess.run("read", "contributing", in: manual).output.hasPrefix("Contributing"))
  }

  @Test func `It reads Korean rosters and time zones`() throws {
    let folder = try Scratch.folder()
    let line = """
      printf 'time_zone: Asia/Seoul\\nweeks:\\n  week1:\\n    due: 2026년 12월 20일\\n' > course.yaml
      printf '학번,이름\\n1,한글\\n' | iconv -t UTF-16 > class.csv
      export LC_ALL=de_DE.UTF-8 TZ=Europe/Berlin
      lab gradebook roster class.csv && lab gradebook 1
      """
    let said = try InstalledLab.shell(line, with: InstalledLab.student(), in: folder)
    #expect(said.status == 0 && said.output.contains("한글"), "\(said.output)\(said.errors)")
  }

  @Test func `lab start adds a dev container, and keeps the files that are there`() throws {
    let course = try Scratch.folder()
    let archive = try InstalledLab.archive()
    let before =
      "mkdir .devcontainer && ln -s \(archive.path) .devcontainer/ && printf 'mine\\n!lab.tar.gz\\n' > .devcontainer/.gitignore"
    let said = try InstalledLab.shell(
      before + " && lab start week1 --devcontainer", with: InstalledLab.student(), in: course)
    #expect(said.status == 0, "\(said.errors)")
    func data(_ name: String) throws -> Data {
      try Data(contentsOf: course.appendingPathComponent(".devcontainer/\(name)"))
    }
    let settings = try JSONSerialization.jsonObject(with: data("devcontainer.json")) as? [String: Any]
    #expect(settings?["build"] as? [String: String] == ["dockerfile": "Dockerfile"])
    let dockerfile = try String(decoding: data("Dockerfile"), as: UTF8.self)
    #expect(dockerfile.contains("ADD lab.tar.gz") && dockerfile.contains(" openssh-client "))
    let user = try #require(settings?["remoteUser"] as? String)
    #expect(user != "root" && dockerfile.hasSuffix("\nUSER \(user)\n"))
    #expect(try data(".gitignore") == Data("mine\n!lab.tar.gz\n".utf8))
    let tracked = try LabProcess.shell(
      "echo '*.gz' >> .gitignore && git init -q . && git add -A && git ls-files .devcontainer", in: course)
    #expect(tracked.output.contains("lab.tar.gz\n"), "\(tracked.errors)")
    #expect(
      ContainerDefinition.swiftImage(release: "6.3.1", system: "VERSION_CODENAME=jammy\n")
        == "swift:6.3.1-jammy")
    #expect(ContainerDefinition.swiftImage(release: "6.2", system: "ID=fedora\n") == "swift:6.2")
  }

  @Test
  func
    `The student archive has the public settings and no private scenario, and lab status shows the same course`()
    throws
  {
    let folder = try Scratch.folder()
    try Data(SampleFiles.settings.utf8).write(to: folder.appendingPathComponent("course.yaml"))
    try Data(SampleFiles.privateScenarios.utf8).write(
      to: folder.appendingPathComponent("private-scenarios.yaml"))
    let line =
      LabProcess.withFastCompression
      + "lab package >&2 && tar -xf lab.tar.gz && grep -rlaE 'SECRET remark|seeds: 7|1A\\.exile|exiled leader' lab"
    let search = try InstalledLab.shell(line, with: InstalledLab.instructor(), in: folder)
    #expect(search.status == 1 && search.output == "", "\(search.output)\(search.errors)")

    let student = folder.appendingPathComponent("lab")
    let course = try Scratch.folder()
    #expect(try InstalledLab.run(["start", "week1"], with: student, in: course).status == 0)
    try PreparedCourse.write(.solution, in: course)
    // `GuideTests` shows that the archive can compile, so this one may reuse a program.
    #expect(
      try LabProcess(["test", "1A"], in: course, executable: student.appending(path: "bin/lab")).wait().status
        == 0)
    let status = try InstalledLab.run(["status"], with: student, in: course).output
    // The same as dee in `OwnCourseTests`.
    for part in [
      "30 of 80 points and 0 of 10 bonus points", "22.5 of 100 points in the course",
      "2020-03-08 23:59  week1-1A 1A  ",
      "2020-03-15 23:59  week1-1B 1B 1C 1E", "Each started day costs 10 %", "not graded", "Systems: spring",
    ] {
      #expect(status.contains(part), "\(status)")
    }
  }

  @Test func `Its Swift libraries differ from the toolchain's only in their symbols`() throws {
    let (lab, folder) = (try InstalledLab.student(), try Scratch.folder())
    let line = """
      set -e
      for library in '\(lab.path)'/lib/lab/*.so; do
        case ${library##*/} in libLabKit.so | _labkit.abi3.so) continue ;; esac
        original='\(try Toolchain.current().root.path)'/lib/swift/linux/${library##*/}
        objcopy -O binary "$library" shipped
        objcopy -O binary "$original" original
        cmp shipped original
        echo "${library##*/}"
      done
      """
    let compared = try LabProcess.shell(line, in: folder)
    #expect(compared.status == 0, "\(compared.output)\(compared.errors)")
    #expect(compared.output.contains("lib_FoundationICU.so") && compared.output.contains("libswiftCore.so"))
  }
}
