TOKEN=$(curl -s «--cacert '${ca:shell}' \
  --cert '${cert:shell}' --key '${key:shell}' \
  »'${rest:shell}/auth/authenticate' -H 'Content-Type: application/json' \
  -d '{"username":"${user:shell-json}","password":"${password:shell-json}","account_id":${account}}' |
  sed 's/.*"jwt":"\([^"]*\)".*/\1/')

curl -s «--cacert '${ca:shell}' \
  --cert '${cert:shell}' --key '${key:shell}' \
  »'${rest:shell}/stations/hello/produce/single' \
  -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' -d '{"hello":"world"}'

curl -s «--cacert '${ca:shell}' \
  --cert '${cert:shell}' --key '${key:shell}' \
  »'${rest:shell}/stations/hello/consume/batch' \
  -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' \
  -d '{"consumer_name":"me","consumer_group":"curl","batch_size":10,"batch_max_wait_time_ms":1000}'
