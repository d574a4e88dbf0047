@echo off
rem Sets JAVA_HOME to the first JDK of 25 or newer, and MAVEN to mvn of the PATH if it is 3.10 or newer, or else the wrapper.
rem Callers use setlocal without delayed expansion, which would remove each ! from a path.
set "FOUND_JDK="
if defined JAVA_HOME call :try_jdk "%JAVA_HOME%"
set "PATH_JAVAC="
for %%P in (javac.exe) do set "PATH_JAVAC=%%~$PATH:P"
if defined PATH_JAVAC call :try_jdk "%PATH_JAVAC%\..\.."
for %%V in ("Eclipse Adoptium" Java Microsoft Zulu "Amazon Corretto" BellSoft) do call :try_below "%ProgramFiles%\%%~V"
call :try_below "%LOCALAPPDATA%\Programs\Eclipse Adoptium"
call :try_below "%USERPROFILE%\.jdks"
if not defined FOUND_JDK (
  echo JDK 25 or newer not found in JAVA_HOME, PATH or the standard locations. Install Temurin 25 from https://adoptium.net, or set JAVA_HOME 1>&2
  exit /b 1
)
set "JAVA_HOME=%FOUND_JDK%"

rem With its full path: a batch file that is called by a quoted name alone cannot find its own directory.
for %%P in (mvn.cmd) do set "MAVEN=%%~$PATH:P"
if defined MAVEN for %%V in (5 6 8 9) do if exist "%MAVEN%\..\..\lib\maven-core-3.%%V.*" set "MAVEN="
if not defined MAVEN set "MAVEN=%~dp0..\mvnw.cmd"
rem A build is too short for C2 to pay off. Maven's own libraries would make JDK 25 print warnings.
set "MAVEN_OPTS=-XX:TieredStopAtLevel=1 %MAVEN_OPTS% --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
exit /b 0

:try_below
if defined FOUND_JDK exit /b 0
if not exist "%~1" exit /b 0
pushd "%~1" || exit /b 0
for /d %%J in (*) do call :try_jdk "%%~fJ"
popd
exit /b 0

rem Reads the version from the release file, so that no JVM is started for it.
:try_jdk
if defined FOUND_JDK exit /b 0
if not exist "%~f1\bin\javac.exe" exit /b 0
if not exist "%~f1\release" exit /b 0
set "JDK_VERSION=0"
for /f "usebackq tokens=1,2 delims==" %%A in ("%~f1\release") do if "%%A"=="JAVA_VERSION" set "JDK_VERSION=%%~B"
for /f "delims=.-+" %%M in ("%JDK_VERSION%") do if %%M geq 25 set "FOUND_JDK=%~f1"
exit /b 0
