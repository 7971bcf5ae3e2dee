if(NOT TARGET brokerscope)
  install(FILES man/bscope.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  return()
endif()
set_target_properties(
  brokerscope PROPERTIES OUTPUT_NAME Brokerscope MACOSX_BUNDLE_SHORT_VERSION_STRING ${PROJECT_VERSION}
                         MACOSX_BUNDLE_INFO_PLIST ${CMAKE_CURRENT_LIST_DIR}/Info.plist.in)
install(FILES icons/brokerscope.icns man/bscope.1 DESTINATION ${data_dir})

set(bundle "\${CMAKE_INSTALL_PREFIX}/Brokerscope.app")
get_target_property(qt_type Qt6::Core TYPE)
if(qt_type STREQUAL "SHARED_LIBRARY")
  install(CODE "execute_process(COMMAND \"${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS}/macdeployqt\" \"${bundle}\"
    \"-executable=${bundle}/Contents/MacOS/bscope\" COMMAND_ERROR_IS_FATAL ANY)" COMPONENT bundled EXCLUDE_FROM_ALL)
endif()
# Apple silicon runs no unsigned code. An ad hoc signature needs no identity.
install(CODE "execute_process(COMMAND codesign --force --deep --sign - \"${bundle}\" COMMAND_ERROR_IS_FATAL ANY)"
        COMPONENT bundled EXCLUDE_FROM_ALL)

set(CPACK_GENERATOR DragNDrop)
set(CPACK_PACKAGE_FILE_NAME brokerscope-${PROJECT_VERSION}-macos-${CMAKE_SYSTEM_PROCESSOR})
set(CPACK_DMG_VOLUME_NAME Brokerscope)
