# Acts as a participant, without a browser. The caller defines `fail`, `inside`, $folder and $repository.
# shellcheck shell=bash disable=SC2154

# expect WHAT WANTED FOUND
expect() {
  [[ $3 == *"$2"* ]] || fail "$1: expected $2, found $3"
  echo "ok: $1"
}

hub=http://127.0.0.1:8000

code_of() { awk -F, -v id="$1" '$1 == id { sub(/\r/, ""); print $NF }' join-codes.csv; }

# Prints the HTTP status of a request with an id's cookies: request ID PATH [OPTION OF curl...]
request() {
  local cookies=$folder/run/$1.cookies
  curl --silent --output "$folder/run/answer" --write-out '%{http_code}' --cookie "$cookies" --cookie-jar "$cookies" "$hub$2" "${@:3}"
}

# Prints 302 if the hub accepts the code: log_in ID CODE
log_in() {
  request "$1" /hub/login >/dev/null
  request "$1" /hub/login --data-urlencode "username=$1" --data-urlencode "password=$2" \
    --data-urlencode "_xsrf=$(awk '$3 == "/hub/" && $6 == "_xsrf" { print $7 }' "$folder/run/$1.cookies")"
}

account_of() {
  PYTHONPATH=$repository/Labs/Server python3 -B -c 'import sys, lab_server.classroom as c; print(c.account_name(sys.argv[1]))' "$1"
}

# Starts the JupyterLab of an id that has logged in, and waits for it.
start_jupyter() {
  local status
  status=/user/$(account_of "$1")/lab
  request "$1" /hub/spawn --location >/dev/null
  for _ in $(seq 300); do
    request "$1" "$status" --location >/dev/null
    if grep -q jupyter-config-data "$folder/run/answer"; then return; fi
    sleep 0.5
  done
  fail "the JupyterLab of $1 did not start: see $folder/run/changes/var/lib/lab-server/hub.log"
}

# Opens a terminal in an id's JupyterLab, and prints the HTTP status.
open_terminal() {
  request "$1" "/user/$(account_of "$1")/api/terminals" --request POST \
    --header "X-XSRFToken: $(awk '$3 ~ /^\/user/ && $6 == "_xsrf" { print $7 }' "$folder/run/$1.cookies")"
}

# Print the process of an id's JupyterLab, and those of its terminals, or "none".
jupyter_of() { inside pgrep --uid "$(account_of "$1")" --oldest ^jupyter || echo none; }
shells_of() { inside pgrep --uid "$(account_of "$1")" --delimiter ' ' --exact bash || echo none; }

# Runs a line in a new sandbox of an id, and prints its output and errors: as ID LINE
as() {
  inside PYTHONPATH=/opt/lab-server/scripts python3 -B -c '
import os, pwd, sys
from lab_server import classroom, homes, layout, options, sandbox
account = pwd.getpwnam(classroom.account_name(sys.argv[1]))
homes.mount(account.pw_name)
own = sandbox.Sandbox(account, classroom.Classroom.read(layout.CLASS_FILE), options.Options.read())
command = own.command("bash", "-c", sys.argv[2])
os.execvp(command[0], command)' "$@" 2>&1 </dev/null || true
}

# Prints the firewall around an id's JupyterLab, as the kernel has it.
rules_of() { inside nsenter --net --target "$(jupyter_of "$1")" nft list ruleset; }
