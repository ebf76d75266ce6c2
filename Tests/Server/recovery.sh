# The part of ./check about restarts, and about editors that do not start.
# shellcheck shell=bash disable=SC2154
for id in $ana $minjun; do
  start_jupyter "$id"
  expect "$id opens a terminal" 200 "$(open_terminal "$id")"
done
shells=$(shells_of "$minjun")
[ "$shells" != none ] || fail "the terminal has no shell"

expect "an unknown id is not restarted" "no participant here" "$(setup --restart nobody 2>&1)"
inside pkill --signal STOP --uid "$(account_of "$ana")"
setup --restart "$ana"
expect "a restart ends only one participant's programs" "none none $shells" "$(jupyter_of "$ana") $(shells_of "$ana") $(shells_of "$minjun")"

# Starts an id's server, and prints what their page shows within a minute.
progress_of() {
  request "$1" /hub/spawn --location >/dev/null
  request "$1" "/hub/api/users/$(account_of "$1")/server/progress" --max-time 60 \
    --header "X-XSRFToken: $(awk '$3 == "/hub/" && $6 == "_xsrf" { print $7 }' "$folder/run/$1.cookies")" >/dev/null
  cat "$folder/run/answer"
}

editor=$machine/opt/lab-server/venv/bin/jupyterhub-singleuser
sed -i '1a import a_missing_module' "$editor"
expect "a failed start shows its cause" "No module named 'a_missing_module'" "$(progress_of "$ana")"
# The same run of setup replaces a hub that has crashed.
kill -KILL "$(cat "$machine/var/lib/lab-server/hub.pid")"
expect "setup finds a broken editor" "No module named 'a_missing_module'" "$(setup 2>&1)"
sed -i 2d "$editor"
expect "terminals outlive the hub's crash" "$shells 200" "$(shells_of "$minjun") $(open_terminal "$minjun")"
