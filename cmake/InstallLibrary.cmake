# The component "development": static libraries, headers and the CMake package. No default install and no package has it.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

block()
  set(development COMPONENT development EXCLUDE_FROM_ALL)
  set(include_dir ${CMAKE_INSTALL_INCLUDEDIR}/brokerscope)
  set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/Brokerscope)
  set(generated_dir ${PROJECT_BINARY_DIR}/package)

  set(components core)
  set(core_data brokerscope_embedded)
  set(installed_parts "")
  if(BROKERSCOPE_QT)
    list(APPEND components live)
  endif()
  # An export set each, so that Brokerscope::core loads without Qt.
  foreach(component IN LISTS components)
    get_property(libraries GLOBAL PROPERTY brokerscope_${component}_libraries)
    set_target_properties(brokerscope_${component} PROPERTIES EXPORT_NAME ${component})
    install(TARGETS brokerscope_${component} ${libraries} ${${component}_data} EXPORT ${component}
            ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/brokerscope ${development}
            INCLUDES DESTINATION ${include_dir})
    install(EXPORT ${component} NAMESPACE Brokerscope:: FILE ${component}-targets.cmake DESTINATION ${package_dir} ${development})
    list(APPEND installed_parts ${libraries})
  endforeach()

  list(TRANSFORM installed_parts REPLACE "^core_" "")
  list(JOIN installed_parts "|" installed_parts)
  configure_file(cmake/install_headers.cmake.in ${generated_dir}/install_headers.cmake @ONLY)
  install(SCRIPT ${generated_dir}/install_headers.cmake ${development})

  # The package defines the targets of Compression.cmake, Protobuf.cmake and Yaml.cmake again. It names files without their folders.
  get_directory_property(dependencies IMPORTED_TARGETS)
  list(FILTER dependencies INCLUDE REGEX "^brokerscope::")
  set(dependency_imports "")
  set(live_imports "")
  foreach(dependency IN LISTS dependencies)
    get_property(links TARGET ${dependency} PROPERTY INTERFACE_LINK_LIBRARIES)
    list(TRANSFORM links REPLACE "^.*/" "")
    list(PREPEND links ${dependency})
    list(JOIN links " " arguments)
    if(dependency STREQUAL "brokerscope::yaml")
      string(APPEND live_imports "_brokerscope_import(${arguments})")
    else()
      string(APPEND dependency_imports "_brokerscope_import(${arguments})\n")
    endif()
  endforeach()

  configure_file(cmake/BrokerscopeConfig.cmake.in ${generated_dir}/BrokerscopeConfig.cmake @ONLY)
  # Every release keeps what the manual shows of the earlier ones (docs/development/compatibility.md).
  write_basic_package_version_file(${generated_dir}/BrokerscopeConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
  install(FILES ${generated_dir}/BrokerscopeConfig.cmake ${generated_dir}/BrokerscopeConfigVersion.cmake
          DESTINATION ${package_dir} ${development})
  install(FILES LICENSES/Apache-2.0.txt DESTINATION ${CMAKE_INSTALL_DOCDIR}/licenses ${development})
endblock()
