import Checkers

extension Requirement {
  /// The requirements of stage 4F.
  static let ofSupervisor: [Requirement] = [
    .detectorAccuracy, .detectorCompleteness, .detectionTime, .recoveredInstanceTrusted, .uniqueNumbers,
    .clientGetsNumber, .upgradeKeepsPrimary, .upgradeDropsNoRequests, .upgradeFinishes,
    .acknowledgedUpgradeComplete, .oneUpgradeAtATime,
  ]

  static let detectorAccuracy: Requirement = Requirement(
    "detector-accuracy", stage: "4F", title: "Healthy instances are rarely suspected",
    sentence: "The detector must rarely suspect a healthy instance.",
    advice: "Heartbeat rates differ, so base each timeout on that instance's past intervals.")

  static let detectorCompleteness: Requirement = Requirement(
    "detector-completeness", stage: "4F", title: "Crashed instances are suspected in time",
    sentence: """
      The detector must suspect a crashed instance within the time limit. The more frequent its \
      heartbeats were, the shorter the limit.
      """)

  static let detectionTime: Requirement = Requirement(
    "detection-time", stage: "4F", kind: .budget, title: "Crashed instances are suspected in time",
    sentence: """
      The time from a crash to `.suspected` must be at most 5.5 s, or 420 s if the instance shares a \
      host or the supervisor has seen only one of its heartbeats.
      """)

  static let recoveredInstanceTrusted: Requirement = Requirement(
    "recovered-instance-trusted", stage: "4F", title: "Recovered instances are trusted again",
    sentence: "When a suspected instance sends heartbeats again, the detector must stop suspecting it.")

  static let uniqueNumbers: Requirement = Requirement(
    "unique-numbers", stage: "4F", title: "No number is issued twice",
    sentence: "Only one primary may write numbers to the store.",
    advice: "Give each new primary a higher, unused epoch, so that the store fences the old one.")

  static let clientGetsNumber: Requirement = Requirement(
    "client-gets-number", stage: "4F", kind: .progress, title: "No progress: a client gets no number",
    sentence: """
      The supervisor must appoint a primary within 12 s of the start, and replace one that crashes, \
      pauses or becomes unreachable, so that no client waits more than 12 s.
      """)

  static let upgradeKeepsPrimary: Requirement = Requirement(
    "upgrade-keeps-primary", stage: "4F", kind: .progress, title: "No progress: a client gets no number",
    heading: "No progress: an upgrade keeps a client waiting",
    sentence: """
      During an upgrade without faults, no client may wait more than 2 s, so another instance must be \
      ready to take over when the primary retires.
      """)

  static let upgradeDropsNoRequests: Requirement = Requirement(
    "upgrade-drops-no-requests", stage: "4F", title: "An upgrade drops no requests",
    sentence: """
      Before you upgrade an instance, retire it and wait until it has no requests in flight, because the \
      restart discards them.
      """)

  static let oneUpgradeAtATime: Requirement = Requirement(
    "one-upgrade-at-a-time", stage: "4F", title: "Instances are upgraded one at a time",
    sentence: """
      During an upgrade without faults, at most one instance may be down at a time, so that the primary \
      always has a standby.
      """)

  static let upgradeFinishes: Requirement = Requirement(
    "upgrade-finishes", stage: "4F", kind: .progress, title: "No progress: an upgrade does not finish",
    sentence: """
      Unless an instance is down permanently, every instance must get the new version, and the \
      supervisor must reply to the operator.
      """)

  static let acknowledgedUpgradeComplete: Requirement = Requirement(
    "acknowledged-upgrade-complete", stage: "4F", title: "An acknowledged upgrade is complete",
    sentence: "The supervisor must reply to the operator only after all instances run the new version.")
}
