# Selects the system's clang for a new build folder, if it is recent enough. Include it before project().
# A compiler that the user names, with CXX or CMAKE_CXX_COMPILER, takes precedence.
option(BROKERSCOPE_PREFER_CLANG "Use clang where it is installed; it compiles faster than g++" OFF)
if(NOT BROKERSCOPE_PREFER_CLANG OR CMAKE_CXX_COMPILER OR DEFINED ENV{CXX} OR CMAKE_HOST_WIN32)
  return()
endif()

set(min_clang_version 22)
set(min_libstdcxx_version 16)
function(brokerscope_is_recent_clang result program)
  execute_process(COMMAND ${program} -dumpversion OUTPUT_VARIABLE version OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  # clang may find an older libstdc++ than that of the default g++.
  execute_process(COMMAND ${program} -x c++ -include version -dM -E /dev/null OUTPUT_VARIABLE macros ERROR_QUIET)
  if(NOT version VERSION_GREATER_EQUAL min_clang_version)
    set(${result} FALSE PARENT_SCOPE)
  elseif(macros MATCHES "_GLIBCXX_RELEASE ([0-9]+)" AND CMAKE_MATCH_1 LESS min_libstdcxx_version)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

# Debian 12's default clang is too old, so scripts/setup/packages.txt installs one with a version in its name.
find_program(clang_cxx NAMES clang++ clang++-${min_clang_version} VALIDATOR brokerscope_is_recent_clang NO_CACHE)
if(clang_cxx)
  string(REPLACE "clang++" "clang" clang_c ${clang_cxx})
  set(CMAKE_C_COMPILER ${clang_c} CACHE FILEPATH "C compiler")
  set(CMAKE_CXX_COMPILER ${clang_cxx} CACHE FILEPATH "C++ compiler")
endif()
