import Foundation
import LabKit
import Localization
import Runner

/// What a live cluster is made of.
public struct ClusterPlan: Sendable {
  /// The kind of a student's node.
  public static let member = "member"

  /// "week1", and its title.
  public let week: String
  public let title: Text
  /// The file of the built program.
  public let program: String
  /// How it is started, and how `lab` itself is started to run a provided node.
  let runtimes: (program: any ProgramRuntime, provided: any ProgramRuntime)
  public let service: any LiveService
  /// What runs on n1, n2 and so on.
  let placements: [NodePlacement]
  /// Where the nodes' disks are.
  public let folder: URL
  /// What the nodes are that the course provides, the first ones of all.
  public let givenKinds: [String]

  /// - Parameter nodes: how many nodes run the student's program; those that the course provides come before them.
  public init(
    week: String, title: Text, program: String,
    runtimes: (program: any ProgramRuntime, provided: any ProgramRuntime), service: any LiveService,
    nodes: Int, folder: URL
  ) {
    self.week = week
    self.title = title
    self.program = program
    self.runtimes = runtimes
    self.service = service
    givenKinds = GivenNodes.beside(service.program).map(\.name)
    placements = NodePlacement.all(for: service, members: nodes)
    self.folder = folder
  }

  /// How many nodes there are, with those that the course provides.
  public var nodeCount: Int { placements.count }

  /// The names of what a node claims about itself.
  package func fieldNames(of node: Int) -> [String] {
    let name = placements[node - 1].service ?? service.program
    return kind(of: node) == Self.member && name == service.program
      ? service.fieldNames : service.fieldNames(ofGiven: name)
  }

  /// What a node is, in a word: "log", or "member" for one of the student's.
  package func kind(of node: Int) -> String { placements[node - 1].kind }

  /// The service that a node is an instance of, in a cluster that has several.
  package func service(of node: Int) -> String? { placements[node - 1].service }

  /// The first node of a service.
  package func node(running service: String) -> Int? {
    placements.firstIndex { $0.service == service }.map { $0 + 1 }
  }
}
