@echo off
rem Stationmaster from a checkout on Windows: finds a JDK 25, compiles what changed, starts the program.
setlocal EnableDelayedExpansion
set "HOME_DIR=%~dp0"
call "%HOME_DIR%.mvn\find-jdk.cmd" || exit /b 1
pushd "%HOME_DIR%"
call %MAVEN% -q -B --projects :app-desktop --also-make -Dmaven.test.skip test-compile dependency:build-classpath@runtime 1>&2 || (popd & exit /b 1)
popd
if not exist "%HOME_DIR%target" mkdir "%HOME_DIR%target"
powershell -NoProfile -Command "$h='%HOME_DIR%'; $c=$h+'app-desktop\console\target\classes;'+[IO.File]::ReadAllText($h+'app-desktop\console\target\classpath'); [IO.File]::WriteAllText($h+'target\run.args', '-cp \"'+$c.Replace('\','\\')+'\"')" || exit /b 1
"%JAVA_HOME%\bin\java" -XX:+UseSerialGC -Xms128m -Xmx512m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "@%HOME_DIR%target\run.args" dev.stationmaster.desktop.boot.Launcher %*
exit /b %ERRORLEVEL%
