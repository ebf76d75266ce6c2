import Settings

extension CourseSettings {
  /// Every key with what it means. Values are those that hold where a file says nothing, but for names and dates.
  // swift-format-ignore
  public static let example = """
    # Course settings for lab grade and lab gradebook. Save this file as course.yaml next to
    # gradebook.sqlite, and fill in your own names, time zone and dates. Apart from those, the
    # values shown here are the defaults.

    course: Distributed Systems     # the name on reports
    time_zone: Europe/Berlin        # the time zone of all dates in this file; a due date needs it

    # topics: [1A, gossip]          # the topics and stages that the course has, in order; by
                                    # default, weeks 1 to 4 and what "weeks:" lists

    # These settings apply to every topic. To override one for a topic, repeat it under that topic.

    grace: 0                        # time after the due date without a penalty: 15 min, 2 h
    percent_a_day: 0                # percent of the earned points lost per started late day
    max_penalty: 100%               # the most that lateness can cost, such as 30%
    hard_stop: never                # submissions later than this do not count, such as 7 days
    counts: latest                  # which of several submissions counts: latest, or best
    bonus: yes                      # whether bonus points are added to the total
    feedback: property              # what students see of hidden runs: nothing (only the points
                                    # per stage), property (which scenario violated which
                                    # property), or full (the grader's complete messages)
    pictures: yes                   # whether students get diagrams of their failing runs after
                                    # lab grade --release; with no, they get only the seeds
    teams: no                       # whether one submission may count for several students
    # programming_languages: [swift]  # what students may submit: swift, python, go; by default all
    # seeds: 5                      # seeds per scenario, for a quick trial; leave it out to grade
                                    # with as many seeds as lab test runs

    free_days: 0                    # penalty-free late days per student for the whole course;
                                    # they are used automatically, in the order of the due dates
    # max_free_days: 2              # how many of them one assignment may use; by default all

    # grader_versions:              # the releases on the machine that grades; lab test and
    #   python: 3.11                # lab submit warn students about code that needs a newer one
    #   swift: 6.2

    submissions_per_hour: 6         # per participant; lab serve grades further uploads later
    # results: at_once              # when lab serve shows the result of what was sent: at_once or
                                    # after_release; by default at once only without a due date

    weeks:
      week1:
        due: 2026-10-05 23:59       # this minute is still on time; no due date means never late
        # weight: 40%               # its share of the total; without weights, points are added up
        # stages:
        #   1A:
        #     due: 2026-09-28 23:59 # an earlier deadline for this stage
        #     points: 30            # instead of the suite's; 0 drops the stage
        #   1E:
        #     required: no          # a bonus; yes makes a bonus stage required
      week2:
        due: 2026-10-19 23:59
        title: Key-value store      # the assignment's name in exports. For Canvas, include its
                                    # number as Canvas writes it: Key-value store (4711)
      week3:
        due: 2026-11-02 23:59
      week4:
        due: 2026-11-16 23:59
        hard_stop: 3 days           # overrides the course-wide setting for this topic

    # Each topic has an assignment per deadline; lab gradebook assignments lists them. To group
    # stages differently, or to add work that you mark yourself, name the assignments:
    #
    # assignments:
    #   hw1:
    #     stages: [1B, 2A]          # from any topics
    #     due: 2026-09-21 23:59
    #     title: Homework 1 (4712)  # its name in exports
    #     weight: 30%               # its share of the total, if the topics have no weights
    #   report:
    #     points: 20                # import the marks with lab gradebook import

    """
}
