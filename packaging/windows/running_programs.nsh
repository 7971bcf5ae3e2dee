; Windows locks the files of a running program, so an update would mix two versions and an uninstallation would be partial.
!include LogicLib.nsh

!macro WaitUntilClosed PROGRAM
  ${DoWhile} ${FileExists} "$INSTDIR\${PROGRAM}"
    ClearErrors
    FileOpen $0 "$INSTDIR\${PROGRAM}" a
    ${IfNot} ${Errors}
      FileClose $0
      ${Break}
    ${EndIf}
    ${If} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "${PROGRAM} is in use. Close it, and select Retry." /SD IDCANCEL IDCANCEL`
      Abort "Nothing was changed, because ${PROGRAM} is in use."
    ${EndIf}
  ${Loop}
!macroend

; A silent installation ends with exit status 2.
!macro WaitUntilProgramsAreClosed
  !insertmacro WaitUntilClosed brokerscope.exe
  !insertmacro WaitUntilClosed bscope.exe
!macroend
