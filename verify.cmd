@echo off
rem All tests from a checkout on Windows; the end-to-end tests that need a POSIX system skip themselves with a reason.
setlocal DisableDelayedExpansion
set "HOME_DIR=%~dp0"
call "%HOME_DIR%.mvn\find-jdk.cmd" || exit /b 1
node "%HOME_DIR%app-desktop\system-tests\src\test\npm\install-clients.mjs" || exit /b 1
pushd "%HOME_DIR%"
call "%MAVEN%" -B -ntp test-compile dependency:build-classpath@test spotless:check && node .ci\test-run.mjs %*
set "RESULT=%ERRORLEVEL%"
popd
exit /b %RESULT%
