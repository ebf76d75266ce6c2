/// Files as users write them, for tests of both tiers.
package enum SampleFiles {
  /// A filled-in `SUBMISSION.md`.
  package static let submissionForm: String =
    "## Collaborators\nnobody\n## Tools used\nnone\n## Hours\n12\n## What was hard\ntime\n"

  /// A `course.yaml` with a dropped stage, changed points, two deadlines in a week, weights and teams.
  package static let settings: String = """
    course: "Systems: spring"  # SECRET remark
    time_zone: Asia/Seoul
    percent_a_day: 10
    teams: yes
    seeds: 7
    weeks:
      week1:
        due: 2020-03-15 23:59
        weight: 60%
        stages:
          1A: {points: 30, due: 2020-03-08 23:59}
          1B: {points: 20}
          1C: {points: 30}
          1D: {points: 0}
          1E: {points: 10, required: no}
          1F: {points: 0}
      week2:
        weight: 40%

    """

  /// A `private-scenarios.yaml`.
  package static let privateScenarios: String = """
    1A.exile:
      title: the exiled leader returns
      based_on: 1A.reelect
      points: 5
      nodes: 3
      faults:
        - isolate leader, wait 500-900 ms
        - repair, wait 50 ms

    """

  /// The same scenario in stage 1C.
  package static let privateScenarioIn1C: String = privateScenarios.replacing("1A.exile", with: "1C.exile")
    .replacing("1A.reelect", with: "1C.churn").replacing("nodes: 3", with: "nodes: 5")
}
