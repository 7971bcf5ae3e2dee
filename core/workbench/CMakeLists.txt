brokerscope_library(FOLDER core/workbench LINKS core_capture core_cluster core_collections core_investigation
                    PRIVATE_LINKS brokerscope::yaml QT)
brokerscope_system_sources(connecting/keychain_windows.cpp)
if(NOT WIN32)
  # Its package cannot be loaded twice.
  if(NOT TARGET qt6keychain)
    find_package(Qt6Keychain REQUIRED)
  endif()
  target_link_libraries(core_workbench PRIVATE qt6keychain)
endif()
