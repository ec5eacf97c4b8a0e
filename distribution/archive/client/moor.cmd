@echo off
rem Runs Moorage's client commands with the Java of MOOR_JAVA_HOME, JAVA_HOME or the PATH.
setlocal DisableDelayedExpansion
set "MOOR_JAVA=java.exe"
if defined JAVA_HOME set "MOOR_JAVA=%JAVA_HOME%\bin\java.exe"
if defined MOOR_JAVA_HOME set "MOOR_JAVA=%MOOR_JAVA_HOME%\bin\java.exe"

"%MOOR_JAVA%" -version >nul 2>&1
if not "%ERRORLEVEL%"=="0" goto missing
"%MOOR_JAVA%" -XX:+UseSerialGC -Dmoorage.clientArchive=true %MOOR_JAVA_OPTS% -jar "%~dp0moor.jar" %*
exit /b %ERRORLEVEL%

:missing
echo moor: Cannot start "%MOOR_JAVA%". Install Java 21 or newer, and set JAVA_HOME or add it to the PATH. 1>&2
exit /b 1
