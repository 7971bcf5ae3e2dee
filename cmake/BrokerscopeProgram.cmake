# brokerscope_program(<target> [DESCRIPTION <text>])
# In a build that optimizes only the decoder: optimized copies of common templates, ahead of the libraries.
# On Windows: the manifest that makes UTF-8 the encoding of arguments, environment and paths, the icon and the version.
function(brokerscope_program target)
  cmake_parse_arguments(arg "" "DESCRIPTION" "" ${ARGN})
  if(TARGET brokerscope_optimized_templates)
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:brokerscope_optimized_templates>)
  endif()
  if(NOT WIN32)
    return()
  endif()
  set(resources ${CMAKE_CURRENT_BINARY_DIR}/${target}.rc)
  set(packaging ${PROJECT_SOURCE_DIR}/packaging)
  configure_file(${packaging}/windows/program.rc.in ${resources} @ONLY)
  target_sources(${target} PRIVATE ${resources})
  # The decoder's depth limit assumes the stack of Linux.
  target_link_options(${target} PRIVATE "$<IF:$<CXX_COMPILER_ID:MSVC>,/MANIFEST:NO;/STACK:8388608,LINKER:--stack=8388608>")
endfunction()
