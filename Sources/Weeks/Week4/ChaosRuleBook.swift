/// The properties that week 4 judges, each as a rule in a sentence: what a student reads beside the run that broke it.
enum ChaosRuleBook {
  static let sentences: [String: String] = [
    // 4A
    "An open breaker lets nothing through":
      "From the failure that opens a breaker until its pause is over, every call is rejected.",
    "A closed breaker lets everything through":
      "Only failures of calls to this very service, made since it last closed, open its breaker.",
    "A half-open breaker lets a probe through":
      "When the pause is over the next call goes through, and so on until enough probes have succeeded or one has failed.",
    "One probe at a time":
      "While a half-open breaker waits for how a probe ends, it rejects every other call.",
    "A rejected call reaches nobody":
      "Whoever is told that the call is rejected knows that no service was asked.",
    "A call is one question": "A call that is let through asks its service, once; retries are for stage 4B.",
    "A call is let through or rejected at once":
      "A call does not wait for its breaker: it goes, or it is rejected.",
    "What the service said is what the client is told":
      "The client is told what the service said to this call, or that the timeout has passed.",
    "Answers come in time":
      "A client is told as soon as the service has answered, and when the timeout has passed at the latest.",
    // 4B
    "A call is passed on as it came":
      "Question, repetition and key reach the service as the client gave them, and the route ends there.",
    "The time left travels with the call":
      "Whoever passes a call on says how much of the client's time is left: what it came with, less what has passed here.",
    "Nothing is asked when the time is over": "What nobody waits for any more is not begun.",
    "A client is answered in time": "When its time is over a client is told so, whatever is still under way.",
    "What has ended is not asked again": "Nobody asks for what was answered, refused or given up.",
    "What may have happened is not repeated":
      "A call that must not be repeated is asked again only if the service said that it had not begun.",
    "A retry is paid for": "Retries are no more than the reserve and what the calls have earned.",
    "Retries do not multiply":
      "Only the proxy next to the trouble retries, and no more than its budget holds: that never grows beyond the reserve.",
    "Retries are spread": "Whatever fails at one instant is not tried again at one instant.",
    "Waits grow from one retry to the next": "Before each further retry the longest wait is twice as long.",
    "What can be had by trying again is had":
      "A call that may be repeated is tried again, as long as there is time and it can be paid for.",
    "A call without trouble is answered": "A call is given up early only if an attempt has failed.",
    "No more attempts are under way than there are permits":
      "At each node so many attempts may be under way at once, and no more.",
    "No more wait than there are places":
      "A call that finds neither permit nor place is turned away, at once.",
    "Nobody is turned away while there is room": "As long as there is a permit or a place a call is taken.",
    "Nobody is turned away who was let in": "A client is told that there is no room at once, or never.",
    "Whoever waits for a retry holds nothing":
      "A call that waits for its retry holds neither permit nor place: others use them meanwhile.",
    "Permits come back": "However an attempt ends, its permit is free again.",
    "One service's trouble is not another's":
      "Calls to a service that is well do not wait for those to another.",
    // 4C
    "A page comes in time": "Whatever has become of the services, a client has its page within the limit.",
    "What is damaged is not shown":
      "A text whose digest is another one is no answer: ask again, or show what is kept.",
    "A page is about its user": "Each section shows what was answered about this part of this user's page.",
    "What is kept is marked":
      "Fresh is what was answered after the page was asked for. All else is kept, and the client is told so.",
    "What is kept is not shown for ever": "A kept piece that is too old is shown no more.",
    "What was answered is kept": "Where nothing is to be had a page shows what was answered before.",
    "The newest piece is kept": "What is shown where nothing is to be had is what was answered last.",
    "Parts are asked for at one time":
      "No part waits for another: the page takes as long as the slowest of its parts.",
    "What can be had is fresh": "As long as nobody is in trouble, every section is fresh.",
    "Who is well is asked": "Where one instance is in trouble the other one is asked, while there is time.",
    "One part's trouble is not another's":
      "Parts that can be had are fresh, whatever has become of the others.",
    "Who is well again is asked again":
      "An instance that was in trouble is tried again before long, and used again if it is well.",
    "The gateway keeps its promise":
      "Over all seeds together, pages are whole, fresh and fast, and the services are not asked too often.",
    // 4D
    "No progress: a request is never answered":
      "A node that lives answers every client, if only that its request came to nothing.",
    "The answer fits the request":
      "Money is moved, refused or aborted; who reads gets all balances, or a list for each of its reads.",
    "Conservation of money":
      "Whoever reads all accounts at once finds all the money, and no account below 0.",
    "Nothing is lost, and nothing happens twice":
      "When nobody waits any more, the accounts hold what clients were told, before and after a restart.",
    "Who is alone finds what was before":
      "Where no other client is at work, an answer follows from all answers before it.",
    "Who has enough is not refused":
      "A transfer is refused only if the account holds less than it is to give; if that cannot be found out, it is aborted.",
    "What is asked again happens once":
      "A client who hears nothing asks again, under the same number: it is done once, and answered the same.",
    "Linked accounts hold 0 together, or more":
      "Money is paid out as long as two linked accounts together hold as much, whoever else is paid meanwhile.",
    "Transfers are done": "In the calm, at least half of the transfers are neither refused nor aborted.",
    "Snapshot isolation":
      "A transaction reads all accounts as they were at one moment, and no two at once change the same one.",
    "Serializability": "What transactions read and change is as if they had run one after the other.",
    // 4E
    "An experiment can be carried out":
      "It names a system, and nodes and metrics of its page; its faults are over before it is, and hit one node at a time.",
    "The experiments keep to the budget":
      "There are no more of them than allowed, and together they cost no more than the budget.",
    "The known bugs are exposed":
      "Each bug of the counter is shown by an experiment that raises no alarm on the right one.",
    "The hidden bugs are exposed":
      "Each build with a bug is shown by an experiment that raises no alarm on the right one.",
    // 4F
    "Who lives is not suspected":
      "How long a silence must be to mean something depends on who is silent: ask how long its waits have been so far.",
    "Who has fallen is suspected": "Whoever used to beat often is missed soon.",
    "Who lives again is trusted again": "An instance that beats again is suspected no more.",
    "No number is given twice":
      "Only one primary can have its numbers written: each appointment has an epoch that nobody had before.",
    "No progress: a client gets no number":
      "As long as instances live one of them is the primary, and clients have their numbers from it.",
    "An upgrade fails nobody":
      "Whoever goes down for a new version has retired, and has no client to answer.",
    "No progress: an upgrade does not end":
      "Where nobody falls for good, all instances get the new version, and the operator is told.",
    "Who is told of an upgrade finds it":
      "The operator is answered when all instances have the version, and not before.",
  ]
}
