@echo off
rem installers\build on Windows: the same script, in the shell that comes with Git for Windows.
setlocal DisableDelayedExpansion
call "%~dp0..\.mvn\find-jdk.cmd" || exit /b 1
set "GIT_BASH="
for /f "delims=" %%G in ('git --exec-path') do set "GIT_BASH=%%~fG\..\..\..\bin\bash.exe"
if not exist "%GIT_BASH%" (
  echo Git for Windows is required and must be on the PATH 1>&2
  exit /b 1
)
cd /d "%~dp0.."
"%GIT_BASH%" installers/build %*
exit /b %ERRORLEVEL%
