// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "week1",
  targets: [
    .plugin(name: "Strike", capability: .buildTool()), .target(name: "Raft", plugins: ["Strike"]),
  ])
