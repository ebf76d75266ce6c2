# The part of ./check about a participant who fills their home.
# shellcheck shell=bash disable=SC2154
allocated() { du --block-size=1M "$machine/srv/lab-server/.images/$(account_of "$1").img" | cut -f1; }

expect "a home's space is reserved" 51 "$(allocated ben)"
expect "homes that exceed the disk are refused" "choose a smaller --disk" "$(setup --disk 1000000 2>&1)"
expect "a home has a limit" "No space left" "$(as ben 'cat /dev/zero >large; cat /dev/zero >rest')"
expect "a full home takes no more of the disk" 51 "$(allocated ben)"
expect "another participant still saves" saved "$(as cara 'head -c 50M /dev/zero >file && rm file && echo saved')"
expect "another participant still hands in" "Receipt" "$(as cara 'cd course/week0 && lab submit --send --force')"

setup --restart ben
expect "the owner of a full home logs in" 302 "$(log_in ben "$(code_of ben)")"
start_jupyter ben
expect "their terminal opens" 200 "$(open_terminal ben)"
setup --disk 640
expect "a home grows, and keeps its files" saved "$(as ben 'head -c 50M /dev/zero >more && rm more large rest && echo saved')"
