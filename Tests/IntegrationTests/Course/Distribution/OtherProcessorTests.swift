import Distribution
import Foundation
import TestSupport
import Testing

@Suite("lab package --binaries")
struct OtherProcessorTests {
  private let other: Processor = Processor.current == .amd64 ? .arm64 : .amd64

  /// A Python class with `release.tar.gz`, whose program is a small library that is marked as the other processor's.
  private func term(changingRelease change: String = "true") throws -> Term {
    let term = try Term(
      settings: "time_zone: UTC\nprogramming_languages: [python]\nweeks: {week1: {due: 2090-03-21 23:59}}")
    let own = try InstalledLab.student().path
    let script = """
      set -e
      mkdir -p lab-instructor/bin && cd lab-instructor && mkdir -p lib/lab share/lab share/doc/lab share/lab-instructor
      cp '\(own)/share/lab/commit.txt' share/lab
      cp '\(own)/lib/lab/libBlocksRuntime.so' bin/lab
      printf '\(other == .arm64 ? "\\267" : "\\076")' | dd of=bin/lab bs=1 seek=18 conv=notrunc
      cp bin/lab lib/lab/libother.so
      echo 'other notices' > share/doc/lab/THIRD-PARTY-NOTICES.txt
      touch share/lab-instructor/solution
      \(change)
      tar -czf ../release.tar.gz -C .. lab-instructor
      """
    try #require(try LabProcess.shell(script, in: term.folder).status == 0)
    return term
  }

  private func run(_ line: String, in term: Term, status: Int32 = 0) throws -> String {
    let said = try InstalledLab.shell(line, with: InstalledLab.student(), in: term.folder)
    try #require(said.status == status, "\(said.output)\(said.errors)")
    return said.output + said.errors
  }

  @Test func `The archive has the release's binaries, the class's settings, and no solutions`() throws {
    let term = try term()
    let said = try run(
      "lab package --binaries release.tar.gz && tar -xf lab-for-\(other.rawValue).tar.gz", in: term)
    #expect(said.contains("It needs \(other.rawValue) Linux"))
    #expect(
      try run(
        "diff -r lab/lib lab-instructor/lib && cmp lab/bin/lab lab-instructor/bin/lab && test -x lab/bin/lab && find lab -name solution && cat lab/share/doc/lab/*",
        in: term) == "other notices\n")
    #expect(try term.read("lab/share/lab/course.yaml").contains("2090-03-21"))
    #expect(
      try term.read("lab/devcontainer/Dockerfile").contains("FROM --platform=linux/\(other) debian:13-slim"))
  }

  @Test func `The dev container has both archives, and an edited definition is kept`() throws {
    let term = try term()
    let said = try run(
      "mkdir .devcontainer && echo mine > .devcontainer/Dockerfile && \(LabProcess.withFastCompression)lab package --devcontainer . --binaries release.tar.gz",
      in: term)
    #expect(try said.contains("Dockerfile.new") && term.read(".devcontainer/Dockerfile") == "mine\n")
    #expect(
      try term.read(".devcontainer/Dockerfile.new").contains(
        /(?s)^FROM debian:13-slim.*ARG TARGETARCH.*kcat.*ADD lab-\${TARGETARCH}\.tar\.gz/))
    #expect(
      try run("jq -c .customizations.vscode.extensions .devcontainer/devcontainer.json", in: term)
        == "[\"ms-python.python\"]\n")
    for (name, machine) in ["amd64": "3e", "arm64": "b7"] {
      #expect(
        try run(
          "tar -xf .devcontainer/lab-\(name).tar.gz --occurrence lab/bin/lab && od -An -tx1 -j18 -N1 lab/bin/lab",
          in: term) == " \(machine)\n")
    }
  }

  @Test(arguments: ["python", "swift"])
  func `The autograder has the binaries, and installs Swift only for a class that uses it`(language: String)
    throws
  {
    let term = try term()
    try term.write("programming_languages: [\(language)]", to: "course.yaml")
    let said = try run(
      "lab gradebook --gradescope-autograder out --week week1 --binaries release.tar.gz && cmp out/lab/bin/lab lab-instructor/bin/lab && bash -n out/setup.sh",
      in: term)
    #expect(said.contains("may not start on Gradescope") == (other == .arm64))
    #expect(try term.read("out/setup.sh").contains("swift") == (language == "swift"))
  }

  @Test(arguments: [
    ("echo 0123abc > share/lab/commit.txt", "", "is of commit 0123abc"),
    ("truncate -s 100 bin/lab", "", "is damaged"), ("rm -r lib", "--wheel", "is damaged"),
    ("ln -s \"$PWD/../course.yaml\" lib/lab/link", "--wheel", "is damaged"),
    ("true", "--output ./release.tar.gz", "would replace"), ("true", "--site site", "cannot be combined"),
    ("true", "--wheel --output lab.whl", "name a folder"),
  ])
  func `A wrong archive or output is refused, and nothing is written`(
    change: String, options: String, error: String
  ) throws {
    let term = try term(changingRelease: change)
    let before = try run("ls -lA", in: term)
    #expect(try run("lab package --binaries release.tar.gz " + options, in: term, status: 64).contains(error))
    #expect(try run("ls -lA", in: term) == before)
  }
}
