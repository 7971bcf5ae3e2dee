; Adds the folder of bscope to the user's PATH, and removes it again. CPack's own option adds a folder "bin", which the
; package does not have. A silent installation adds it only with /ADDTOPATH.
!include FileFunc.nsh
!include LogicLib.nsh
!include WinMessages.nsh
!include WordFunc.nsh

; NSIS reads a value that is longer than its strings as empty, so writing that back would erase the PATH.
; $0 gets the PATH, and $1 is 1 only if it was read whole and has room for the folder.
!macro ReadUserPath
  StrCpy $1 1
  ReadRegStr $0 HKCU Environment Path
  ${If} $0 == ""
    StrCpy $2 0
    ${Do}
      EnumRegValue $3 HKCU Environment $2
      ${If} $3 == "Path"
        StrCpy $1 0
      ${EndIf}
      IntOp $2 $2 + 1
    ${LoopUntil} $3 == ""
  ${EndIf}
  StrLen $2 $0
  StrLen $3 ";$INSTDIR"
  IntOp $2 $2 + $3
  ${If} $2 >= ${NSIS_MAX_STRLEN}
    StrCpy $1 0
  ${EndIf}
!macroend

; SIGN is + or -.
!macro WriteUserPath SIGN
  ${WordAdd} $0 ";" "${SIGN}$INSTDIR" $2
  ${If} $2 != $0
    ; ReadUserPath cannot distinguish an empty value from one that is too long.
    ${If} $2 == ""
      DeleteRegValue HKCU Environment Path
    ${Else}
      WriteRegExpandStr HKCU Environment Path $2
    ${EndIf}
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=2000
  ${EndIf}
!macroend

!macro OfferUserPath
  ${GetParameters} $0
  ClearErrors
  ${GetOptions} $0 "/ADDTOPATH" $1
  ${IfNot} ${Errors}
  ${OrIf} ${Cmd} `MessageBox MB_YESNO|MB_ICONQUESTION "Add bscope to your PATH, so that it runs in any new terminal?" /SD IDNO IDYES`
    !insertmacro ReadUserPath
    ${If} $1 == 1
      !insertmacro WriteUserPath +
    ${Else}
      MessageBox MB_OK "Your PATH cannot be changed safely here. Add $INSTDIR to it in the system settings." /SD IDOK
    ${EndIf}
  ${EndIf}
!macroend

!macro RemoveFromUserPath
  ReadRegStr $0 HKCU Environment Path
  ${If} $0 != ""
    !insertmacro WriteUserPath -
  ${EndIf}
!macroend
