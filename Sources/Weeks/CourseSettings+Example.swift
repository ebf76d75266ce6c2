import Grading

extension CourseSettings {
  /// Every key with what it means. Values are those that hold where a file says nothing, but for names and dates.
  // swift-format-ignore
  public static let example = """
    # Settings of a course, for lab grade and lab gradebook. Keep this file as course.yaml
    # beside gradebook.sqlite, and put in your own names, time zone and dates. A key that is left
    # out has the value that stands here.

    course: Distributed Systems     # the name on reports
    time_zone: Europe/Berlin        # that of all dates here; UTC if left out

    # What follows holds in every week. Any of it may stand in a week, too, and holds there.

    grace: 0                        # time after the due date in which nothing is lost: 15 min, 2 h
    percent_a_day: 0                # part of the earned points that each late day costs once begun
    hard_stop: never                # time after the due date when nothing counts any more: 7 days
    counts: latest                  # which of several submissions counts: latest, or best
    bonus: yes                      # whether bonus points are added to the others
    feedback: property              # what students are told of hidden runs: nothing (the points of
                                    # each stage), property (which scenario broke which property),
                                    # or full (all that the grader says)
    pictures: yes                   # whether they get pictures of their own failing runs, once
                                    # lab grade --release shows these; if not, seeds alone
    teams: no                       # whether one submission may count for several students
    # seeds: 5                      # seeds per scenario, for a quick trial; leave it out to grade
                                    # with as many seeds as lab test runs

    free_days: 0                    # late days that each student has over the whole course before
                                    # any cost points; they are spent by themselves, week by week

    weeks:
      week1:
        due: 2026-10-05 23:59       # that minute is not late; without a due date nothing is
      week2:
        due: 2026-10-19 23:59
        title: Key-value store      # its name in exports: that of the assignment there. In Canvas
                                    # with its number, as Canvas writes it: Key-value store (4711)
      week3:
        due: 2026-11-02 23:59
      week4:
        due: 2026-11-16 23:59
        hard_stop: 3 days           # this week's own rule

    """
}
