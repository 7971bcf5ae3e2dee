if(NOT TARGET brokerscope)
  return()
endif()
# With vcpkg's static triplet the programs need no DLL.
get_target_property(qt_type Qt6::Core TYPE)
if(qt_type STREQUAL "SHARED_LIBRARY")
  find_package(Qt6 REQUIRED COMPONENTS PrintSupport)
  install(IMPORTED_RUNTIME_ARTIFACTS Qt6::Core Qt6::Gui Qt6::Network Qt6::PrintSupport Qt6::Widgets
          RUNTIME DESTINATION . COMPONENT bundled EXCLUDE_FROM_ALL)
  install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS}/Qt6Svg.dll DESTINATION . COMPONENT bundled EXCLUDE_FROM_ALL OPTIONAL)
  foreach(plugin platforms/qwindows platforms/qoffscreen styles/qwindowsvistastyle tls/qschannelbackend)
    cmake_path(GET plugin PARENT_PATH folder)
    install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS}/${plugin}.dll DESTINATION ${folder} COMPONENT bundled EXCLUDE_FROM_ALL OPTIONAL)
  endforeach()
endif()
if(BROKERSCOPE_MINGW_PREFIX)
  foreach(library libstdc++-6.dll libgcc_s_seh-1.dll)
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${library} OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE)
    install(CODE "execute_process(COMMAND \"${CMAKE_STRIP}\" -o \"\${CMAKE_INSTALL_PREFIX}/${library}\" \"${path}\" COMMAND_ERROR_IS_FATAL ANY)"
            COMPONENT bundled EXCLUDE_FROM_ALL)
  endforeach()
  install(DIRECTORY ${BROKERSCOPE_MINGW_PREFIX}/licenses/ /usr/share/common-licenses/ DESTINATION ${licenses_dir}
          COMPONENT bundled EXCLUDE_FROM_ALL PATTERN googletest.txt EXCLUDE REGEX "/(GPL|LGPL|GFDL)$" EXCLUDE)
  file(GLOB version_files ${BROKERSCOPE_MINGW_PREFIX}/*.version)
  list(FILTER version_files EXCLUDE REGEX "/googletest")
  execute_process(COMMAND ${CMAKE_COMMAND} -E cat ${version_files} OUTPUT_VARIABLE library_versions COMMAND_ERROR_IS_FATAL ANY)
  string(APPEND library_versions "libstdc++ ${CMAKE_CXX_COMPILER_VERSION}\n")
endif()

set(CPACK_GENERATOR NSIS ZIP)
set(CPACK_PACKAGE_FILE_NAME brokerscope-${PROJECT_VERSION}-windows-x86_64)
set(CPACK_PACKAGE_INSTALL_DIRECTORY Brokerscope)
set(CPACK_PACKAGE_INSTALL_REGISTRY_KEY Brokerscope)
set(CPACK_PACKAGE_EXECUTABLES brokerscope Brokerscope)
set(CPACK_NSIS_PACKAGE_NAME Brokerscope)
set(CPACK_NSIS_DISPLAY_NAME Brokerscope)
set(CPACK_NSIS_INSTALL_ROOT $PROGRAMFILES64)
set(CPACK_NSIS_EXECUTABLES_DIRECTORY .)
set(CPACK_NSIS_MUI_ICON ${CMAKE_CURRENT_SOURCE_DIR}/icons/brokerscope.ico)
set(CPACK_NSIS_INSTALLED_ICON_NAME brokerscope.exe)
if(CMAKE_CROSSCOMPILING)
  # Debian's NSIS can make the installer itself a 64-bit program.
  set(CPACK_NSIS_DEFINES "Target amd64-unicode\n")
endif()
cmake_path(NATIVE_PATH CMAKE_CURRENT_LIST_DIR script_dir)
string(APPEND CPACK_NSIS_DEFINES "!addincludedir \"${script_dir}\"\n!include user_path.nsh\n!include running_programs.nsh")
# An update goes to the folder of the installed version.
string(APPEND CPACK_NSIS_DEFINES "\n" [[InstallDirRegKey HKLM "Software\Brokerscope contributors\Brokerscope" ""]])
set(CPACK_NSIS_EXTRA_PREINSTALL_COMMANDS "!insertmacro WaitUntilProgramsAreClosed")
set(CPACK_NSIS_MANIFEST_DPI_AWARE ON)
set(CPACK_NSIS_COMPRESSOR "/SOLID lzma")
set(CPACK_NSIS_EXTRA_INSTALL_COMMANDS [[
  WriteRegStr SHCTX "Software\Classes\.bsrec" "" "Brokerscope.Recording"
  WriteRegStr SHCTX "Software\Classes\Brokerscope.Recording" "" "Brokerscope recording"
  WriteRegStr SHCTX "Software\Classes\Brokerscope.Recording\shell\open\command" "" '"$INSTDIR\brokerscope.exe" "%1"'
  !insertmacro OfferUserPath
]])
set(CPACK_NSIS_EXTRA_UNINSTALL_COMMANDS [[
  !insertmacro WaitUntilProgramsAreClosed
  DeleteRegKey SHCTX "Software\Classes\.bsrec"
  DeleteRegKey SHCTX "Software\Classes\Brokerscope.Recording"
  DeleteRegKey SHCTX "Software\Brokerscope contributors"
  !insertmacro RemoveFromUserPath
]])
