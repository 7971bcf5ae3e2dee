# Run at install time for the tarball: copies the libraries that `programs` and the Qt `plugins` need to `private_dir`, and their Debian
# copyright files to `licenses_dir`. Only the C and C++ runtime comes from the user's system.
cmake_policy(VERSION 3.25)
set(root $ENV{DESTDIR}${CMAKE_INSTALL_PREFIX})
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${programs} MODULES ${plugins} RESOLVED_DEPENDENCIES_VAR libraries
     PRE_EXCLUDE_REGEXES "^ld-linux" "^lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\\+\\+)\\.so")

set(originals)
foreach(file IN LISTS plugins libraries)
  cmake_path(GET file FILENAME name)
  if(file MATCHES "/plugins/")
    string(REGEX MATCH "[^/]+/[^/]+$" name ${file})
    string(PREPEND name plugins/)
  endif()
  file(REAL_PATH ${file} original)
  cmake_path(GET name PARENT_PATH folder)
  file(MAKE_DIRECTORY ${root}/${private_dir}/${folder})
  file(COPY_FILE ${original} ${root}/${private_dir}/${name})
  # A library's own search path would hide that of the programs.
  file(RPATH_REMOVE FILE ${root}/${private_dir}/${name})
  string(REGEX REPLACE "^/usr" "*" pattern ${original})
  list(APPEND originals ${pattern})
endforeach()

execute_process(COMMAND dpkg-query --search ${originals} OUTPUT_VARIABLE owners COMMAND_ERROR_IS_FATAL ANY)
string(REGEX REPLACE ":[^\n]*\n" ";" owners "${owners}")
list(REMOVE_DUPLICATES owners)
file(MAKE_DIRECTORY ${root}/${licenses_dir})
foreach(package ${owners})
  file(COPY_FILE /usr/share/doc/${package}/copyright ${root}/${licenses_dir}/${package}.txt)
endforeach()

file(WRITE ${root}/bin/qt.conf "[Paths]\nPrefix = ../${private_dir}\nPlugins = plugins\n")
