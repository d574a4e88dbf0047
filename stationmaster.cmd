@echo off
rem Stationmaster from a checkout on Windows: finds a JDK 25, builds if a source changed, then runs the program.
setlocal DisableDelayedExpansion
set "HOME_DIR=%~dp0"
rem The command of run keeps the caller's JDK.
set "STATIONMASTER_CALLER_JAVA_HOME=%JAVA_HOME%"
set "STATIONMASTER_CALLER_MAVEN_OPTS=%MAVEN_OPTS%"
call "%HOME_DIR%.mvn\find-jdk.cmd" || exit /b 1
pushd "%HOME_DIR%" || exit /b 1
call :build_if_stale
set "RESULT=%ERRORLEVEL%"
popd
if not "%RESULT%"=="0" exit /b 1
"%JAVA_HOME%\bin\java.exe" "@%HOME_DIR%jpackage\options.txt" -Xms128m -Xmx512m --enable-native-access=ALL-UNNAMED "@%HOME_DIR%target\run-windows.args" dev.stationmaster.desktop.boot.Launcher %*
exit /b %ERRORLEVEL%

:build_if_stale
if not exist app-desktop\console\target\classes\dev\stationmaster\desktop\boot\WindowsCheckout.class goto build
call :checkout is-current
if "%ERRORLEVEL%"=="0" exit /b 0
:build
echo Building Stationmaster; the first build downloads its libraries 1>&2
if not exist target mkdir target
echo started>target\started
call "%MAVEN%" -q -B --projects :app-desktop --also-make -Dmaven.test.skip test-compile dependency:build-classpath@runtime 1>&2
if not "%ERRORLEVEL%"=="0" (
  echo Build failed; see the errors above 1>&2
  exit /b 1
)
call :checkout record-build
exit /b %ERRORLEVEL%

:checkout
"%JAVA_HOME%\bin\java.exe" -XX:TieredStopAtLevel=1 -cp app-desktop\console\target\classes dev.stationmaster.desktop.boot.WindowsCheckout %1 1>&2
exit /b %ERRORLEVEL%
