import Foundation
import Platform
import TestSupport
import Testing

@Suite("Refusals and advice of lab install, package and doctor")
struct InstallUsageTests {
  @Test func `Another program named lab is not replaced`() throws {
    let other = try Scratch.script(named: "lab", "echo other")
    let prefix = other.deletingLastPathComponent().deletingLastPathComponent()
    let said = try LabProcess.run("install", "--prefix", prefix.path, in: prefix)
    #expect(said.status == 64 && said.errors.contains("is not part of an installed lab"), "\(said.errors)")
    #expect(try String(contentsOf: other, encoding: .utf8).contains("echo other"))
  }

  @Test(arguments: [
    ("lab.zip", "must end in .tar.gz"), ("missing/lab.tar.gz", "is not a folder that you can write in"),
  ])
  func `A bad output is refused, and nothing is written`(output: String, reason: String) throws {
    let folder = try Scratch.folder()
    let said = try LabProcess.run("package", "--output", output, in: folder)
    #expect(said.status == 64 && said.errors.contains(reason), "\(said.errors)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == [])
  }

  @Test(arguments: [
    ("package --site .", "has other files"), ("package --site mine.txt", "is not a folder"),
    ("package --site site --instructor", "cannot be combined"),
    ("package --site site --language fr", "not in"),
    ("package --language ko", "needs --server or --site"), ("demo --class .", "exists. Name a new folder"),
    ("demo --class a --folder b", "use either"), ("demo --class a --week week2", "need --folder"),
  ])
  func `A wrong option of the site or the sample class changes nothing`(line: String, reason: String) throws {
    let folder = try Scratch.folder()
    try Data().write(to: folder.appendingPathComponent("mine.txt"))
    let said = try LabProcess(line.components(separatedBy: " "), in: folder).wait()
    #expect(said.status == 64 && said.errors.contains(reason), "\(said.errors)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["mine.txt"])
  }

  @Test func `Without its renderer, the site names the package to install`() throws {
    let folder = try Scratch.folder()
    let said = try LabProcess.run("package", "--site", "site", in: folder, environment: ["PATH": folder.path])
    #expect(said.status == 64 && said.errors.contains("apt-get install cmark-gfm"), "\(said.errors)")
  }

  @Test func `Each cause of a refused sandbox gets its own command`() {
    let refusal = SandboxError.refused("setting up uid map: Permission denied")
    var machine = SandboxRemedy.Machine()
    #expect(!SandboxRemedy.advice(for: refusal, on: machine).english.lowercased().contains("apparmor"))
    machine.isInContainer = true
    #expect(SandboxRemedy.advice(for: refusal, on: machine).english.contains("docker run"))
    machine.settings["kernel.apparmor_restrict_unprivileged_userns"] = "1"
    #expect(SandboxRemedy.advice(for: refusal, on: machine).english.contains("docker run"))
    machine.isInContainer = false
    machine.closedFolders = ["/root"]
    #expect(
      SandboxRemedy.advice(for: refusal, on: machine).english.hasSuffix(
        "/etc/apparmor.d/bwrap-userns-restrict"))
    machine.settings["user.max_user_namespaces"] = "0"
    #expect(SandboxRemedy.advice(for: refusal, on: machine).english.contains("/etc/sysctl.d/"))
    let closed = SandboxError.refused("bwrap: Can't find source path /root/swift/usr: Permission denied")
    #expect(SandboxRemedy.advice(for: closed, on: machine).english.hasSuffix("chmod o+x /root"))
    #expect(
      SandboxRemedy.advice(for: SandboxError.missing(tool: "bwrap")).english.hasSuffix("install bubblewrap"))
  }

  @Test func `A proxy without a toolchain is reported in its own words, and the sandbox is not blamed`()
    throws
  {
    let proxy = try Scratch.script(named: "swiftc", "echo 'No installed swift toolchain' >&2; exit 1")
    let said = try LabProcess.run(
      "doctor", "--swift", in: LabProcess.repository,
      environment: ["PATH": "\(proxy.deletingLastPathComponent().path):/usr/bin:/bin"])
    #expect(said.status == 1 && said.output.contains("No installed swift toolchain"), "\(said.output)")
    #expect(said.output.contains("swiftly install") && !said.output.contains("sandbox"))
  }

  @Test(arguments: ["5.10.1", "6.0.3", "6.1"])
  func `The install script refuses an old Swift before it changes anything`(version: String) throws {
    let swift = try Scratch.script(
      named: "swift", "echo 'Swift version \(version) (swift-\(version)-RELEASE)'")
    let folder = try Scratch.folder()
    let said = try LabProcess(
      ["--prefix", "tools"], in: folder,
      environment: ["PATH": "\(swift.deletingLastPathComponent().path):/usr/bin:/bin"],
      executable: LabProcess.repository.appendingPathComponent("Labs/install")
    ).wait()
    #expect(
      said.status == 1 && said.errors.contains("needs Swift 6.2, but \(swift.path) is Swift \(version)"))
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == [])
  }
}
