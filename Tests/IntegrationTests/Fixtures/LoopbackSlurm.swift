import Foundation
import TestSupport
import Testing

/// A Slurm cluster of one node on loopback, with its own key. Its daemons end by themselves after 20 minutes.
final class LoopbackSlurm {
  /// The daemons listen on the address of the host's name, so that must be a loopback address.
  private static let address =
    (try? InstalledLab.shell("getent ahostsv4 $(hostname)", in: LabProcess.repository))?
    .output.prefixMatch(of: /127[0-9.]+/).map { String($0.output) }

  static let isAvailable =
    address != nil
    && ["slurmctld", "slurmd", "munged"].allSatisfy {
      FileManager.default.isExecutableFile(atPath: "/usr/sbin/" + $0)
    }

  /// Short, because it holds a socket.
  private let folder = URL(fileURLWithPath: "/tmp/lab-slurm-\(UUID().uuidString.prefix(8))")
  private var daemons: [String: LabProcess] = [:]

  /// What Slurm's commands need to find this cluster.
  var environment: [String: String] { ["SLURM_CONF": folder.path + "/slurm.conf"] }

  init() throws {
    let path = folder.path
    let user = NSUserName()
    let port = try Ports.reserve()
    for (name, mode) in [("", 0o755), ("key", 0o700), ("state", 0o700), ("spool", 0o755)] {
      try FileManager.default.createDirectory(
        atPath: "\(path)/\(name)", withIntermediateDirectories: true, attributes: [.posixPermissions: mode])
    }
    let key = Data((0..<128).map { _ in UInt8.random(in: 0...255) })
    _ = FileManager.default.createFile(
      atPath: path + "/key/key", contents: key, attributes: [.posixPermissions: 0o600])
    let host = try run("hostname", "-s").trimmingCharacters(in: .newlines)
    let address = try #require(Self.address)
    let configuration = """
      ClusterName=lab
      SlurmctldHost=\(host)(\(address))
      SlurmUser=\(user)
      SlurmdUser=\(user)
      AuthInfo=socket=\(path)/munge
      SlurmctldPort=\(port)
      SlurmdPort=\(port + 1)
      CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
      StateSaveLocation=\(path)/state
      SlurmdSpoolDir=\(path)/spool
      SlurmctldPidFile=\(path)/controller.pid
      SlurmdPidFile=\(path)/node.pid
      SlurmdParameters=config_overrides
      MessageTimeout=3
      MaxArraySize=4
      MailProg=/bin/true
      ProctrackType=proctrack/linuxproc
      TaskPlugin=task/none
      MpiDefault=none
      SelectType=select/cons_tres
      SelectTypeParameters=CR_Core
      SchedulerParameters=sched_min_interval=0,batch_sched_delay=0,bf_interval=1,sched_interval=2
      ReturnToService=2
      NodeName=node NodeHostname=\(host) NodeAddr=\(address) CPUs=2 RealMemory=8000 State=UNKNOWN
      PartitionName=lab Nodes=ALL Default=YES MaxTime=INFINITE State=UP

      """
    try Data(configuration.utf8).write(to: folder.appendingPathComponent("slurm.conf"))
    try start(
      "munged", "--foreground", "--force", "--socket=\(path)/munge", "--key-file=\(path)/key/key",
      "--pid-file=\(path)/munge.pid", "--seed-file=\(path)/key/seed")
    try #require(LabProcess.waitUntil { FileManager.default.fileExists(atPath: path + "/munge") })
    try startController()
    try start("slurmd", "-D", "-N", "node")
    let isUp = try LabProcess.waitUntil(seconds: 60, stepMicroseconds: 200_000) {
      try run("sinfo", "-h", "-o%T") == "idle\n"
    }
    try #require(isUp, "\(daemons.mapValues(\.errorsSoFar))")
  }

  deinit {
    _ = try? run("scancel", "--user=\(NSUserName())")
    for daemon in daemons.values { kill(-daemon.pid, SIGKILL) }
    for daemon in daemons.values { _ = daemon.wait() }
    try? FileManager.default.removeItem(at: folder)
  }

  private func start(_ name: String, _ arguments: String...) throws {
    daemons[name] = try LabProcess(
      arguments, in: folder, environment: environment, executable: URL(fileURLWithPath: "/usr/sbin/" + name),
      launcher: ["/usr/bin/timeout", "--signal=KILL", "1200"])
  }

  func startController() throws { try start("slurmctld", "-D") }

  /// Uses SIGTERM, on which the controller saves its state. After SIGKILL it forgets the last few seconds, and then often
  /// drains the node or lists finished tasks as running until their time limit.
  func stopController() throws {
    let controller = try #require(daemons["slurmctld"])
    daemons["slurmctld"] = nil
    // `timeout` leads a process group with the daemon in it.
    kill(-controller.pid, SIGTERM)
    _ = controller.wait()
  }

  /// Runs one of Slurm's commands, and returns its output.
  @discardableResult func run(_ words: String...) throws -> String {
    try LabProcess(
      words, in: folder, environment: environment, executable: URL(fileURLWithPath: "/usr/bin/env")
    ).wait().output
  }

  /// The ids of the array tasks that are running.
  func runningTasks() throws -> [String] {
    try run("squeue", "-h", "-r", "-tR", "-o%i").split(separator: "\n").map(String.init).filter {
      $0.contains("_")
    }
  }
}
