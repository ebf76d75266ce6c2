# The part of ./check that puts Debian's Caddy in front of the hub and lab serve.
# shellcheck shell=bash disable=SC2154
public=https://lab.test
echo "127.0.0.1 lab.test" >>"$machine/etc/hosts"
setup --public-url $public
inside caddy adapt --config /opt/lab-server/Caddyfile >/dev/null
sed 's/# tls internal/tls internal/' "$machine/opt/lab-server/Caddyfile" >"$machine/etc/caddy/Caddyfile"
inside caddy start --config /etc/caddy/Caddyfile >"$folder/run/caddy.log" 2>&1
authority=/root/.local/share/caddy/pki/authorities/local/root.crt
fetch() { inside curl --silent --show-error --cacert $authority "$public$1" "${@:2}"; }

expect "HTTPS reaches the hub" "your join code" "$(fetch /hub/login --retry 5 --retry-all-errors)"
expect "plain HTTP leads there" $public/hub "$(inside curl --silent --write-out '%{redirect_url}' http://lab.test/hub)"
for page in board projector; do
  direct=$(curl --silent --show-error --fail http://127.0.0.1:8700/$page | sha256sum)
  expect "HTTPS reaches /$page" "$direct" "$(fetch :8443/$page | sha256sum)"
  expect "/$page is not in the participants' origin" 404 "$(fetch /$page --location --output /dev/null --write-out '%{http_code}')"
done
token=$(sed -n 's|.*/board#||p' "$folder/run/serve.log" | tail -1)
expect "HTTPS reaches the board's data" "Ana Lee" "$(fetch :8443/api/board --header "Authorization: Bearer $token")"
expect "a laptop joins through HTTPS" "Ana Lee" "$(inside PATH=/opt/lab-server/lab/bin:/usr/bin CURL_CA_BUNDLE=$authority \
  sh -ec "mkdir ~/laptop; cd ~/laptop; lab start week0 --python >/dev/null; lab join $public $(code_of "$ana")" 2>&1)"

start_jupyter "$ana"
expect "links have the public address after a login at another" "LAB_JUPYTER_URL=$public/user/" \
  "$(grep --null-data ^LAB_JUPYTER_URL "/proc/$(jupyter_of "$ana")/environ" | tr -d '\0')"

# A new browser, which knows only the public address.
mkdir "$folder/run/https"
printf 'cacert %s\nresolve lab.test:443:127.0.0.1\n' "$machine$authority" >"$folder/run/https/.curlrc"
through_caddy() { CURL_HOME=$folder/run/https hub=$public "$@"; }
rm "$folder/run/$minjun.cookies"
expect "a participant logs in through HTTPS" 302 "$(through_caddy log_in "$minjun" "$(code_of "$minjun")")"
through_caddy start_jupyter "$minjun"
expect "a terminal opens through HTTPS" 200 "$(through_caddy open_terminal "$minjun")"
terminal=$(cut -d'"' -f4 "$folder/run/answer")
expect "its WebSocket connects" 101 "$(through_caddy request "$minjun" "/user/$(account_of "$minjun")/terminals/websocket/$terminal" \
  --http1.1 --max-time 5 --header "Origin: $public" --header 'Connection: Upgrade' --header 'Upgrade: websocket' \
  --header 'Sec-WebSocket-Version: 13' --header 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==')"
inside caddy stop
